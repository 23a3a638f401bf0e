package moldau.cli.schema;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import moldau.base.Utf8Text;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.terminal.Terminal;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SchemaFile;
import moldau.records.subject.SchemaType;
import moldau.registry.rule.Candidate;

/// Reads a schema from a file in any common encoding, with its type and references from the command's options.
public final class SchemaSource {
    private SchemaSource() {}

    static Grammar addTo(Grammar grammar) {
        return grammar.choice("--type", "avro|json|protobuf",
                "the schema type (default: detected from the file's name or content)")
                .value("--ref", "name=subject[@version]",
                        "a schema reference for a named type, $ref or import; can be repeated");
    }

    /// @param file a path, or `-` for standard input
    static SchemaDefinition read(Terminal terminal, Arguments given, String file) {
        String text = text(terminal, file);
        SchemaType type = given.has("--type") ? SchemaType.named(given.get("--type", ""))
                : SchemaFile.typeOf(file, text);
        List<SchemaDefinition.Use> references =
                given.all("--ref").stream().map(each -> reference(given, each)).toList();
        return new SchemaDefinition(type.name(), text, references, null, null);
    }

    /// @param file a path, or `-` for standard input
    public static String text(Terminal terminal, String file) {
        // Normalize the line endings, so that a checkout on Windows gives the same schema.
        String text = read(terminal, file).replaceAll("\r\n?", "\n");
        if (text.isBlank()) throw SchemaFile.misfit(file + " is empty");
        return text;
    }

    private static String read(Terminal terminal, String file) {
        try (InputStream in = file.equals("-") ? terminal.in() : Files.newInputStream(Path.of(file))) {
            return Utf8Text.of(InputLimit.SCHEMA.readAll(in));
        } catch (InputLimit.Exceeded _) {
            throw InputLimit.SCHEMA.failure(file);
        } catch (NoSuchFileException e) {
            throw Failure.of(Exit.NOT_FOUND, "M-2003 NO_SUCH_FILE", file + " does not exist");
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", file + " cannot be read: " + e.getMessage());
        }
    }

    private static SchemaDefinition.Use reference(Arguments given, String text) {
        int equals = text.indexOf('=');
        if (equals <= 0 || equals == text.length() - 1) {
            throw given.grammar().misused("--ref needs name=subject, such as shop.Customer=customer, not '" + text
                    + "'");
        }
        String subject = text.substring(equals + 1);
        int at = subject.matches(".+@\\d{1,9}") ? subject.lastIndexOf('@') : -1;
        return new SchemaDefinition.Use(text.substring(0, equals), at < 0 ? subject : subject.substring(0, at),
                at < 0 ? Candidate.NEXT : Integer.parseInt(subject.substring(at + 1)));
    }
}
