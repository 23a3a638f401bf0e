/// The client's side of OpenID Connect, which the console's single sign-on and `moldau login` share.
package moldau.http.oidc;
