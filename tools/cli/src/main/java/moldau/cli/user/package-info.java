/// Who may log in: `moldau user`.
package moldau.cli.user;
