package org.farkas.jvm.source;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import org.farkas.jvm.agent.inputs.Inputs;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;
import org.w3c.dom.Document;

/** Writes the steps that are methods of {@link Inputs}, and what a test class needs for them. */
@NullMarked
public record InputSource(SourceContext context) {
  private static final String FOLDER = "tempDir";

  public static boolean needsFolder(Step step) {
    return step.operation().owner() == Inputs.class && step.type().raw() == Path.class;
  }

  public String expression(Step step, List<String> arguments) {
    String first = arguments.isEmpty() ? "" : AssertionSource.receiver(arguments.getFirst());
    return switch (step.operation().name()) {
      case "folder" -> folder();
      case "path" -> "%s.resolve(%s)".formatted(folder(), first);
      case "file" ->
          "%s.write(%s.resolve(%s), %s)"
              .formatted(name(Files.class), folder(), first, arguments.getLast());
      case "toFile" -> first + ".toFile()";
      case "element" -> first + ".getDocumentElement()";
      case "nameOf" -> first + ".toString()";
      case "decoded" -> "%s.getDecoder().decode(%s)".formatted(name(Base64.class), first);
      case "encoded" -> "%s.getBytes(%s.UTF_8)".formatted(first, name(StandardCharsets.class));
      default -> "%s(%s)".formatted(step.operation().name(), String.join(", ", arguments));
    };
  }

  private String folder() {
    return FOLDER + (context.junit() == JUnit.JUNIT4 ? ".getRoot().toPath()" : "");
  }

  public String field() {
    TypeNames types = context.types();
    return context.junit() == JUnit.JUNIT4
        ? "@%s public %s %s = new %2$s();"
            .formatted(
                types.of("org.junit.Rule"), types.of("org.junit.rules.TemporaryFolder"), FOLDER)
        : "@%s %s %s;"
            .formatted(types.of("org.junit.jupiter.api.io.TempDir"), name(Path.class), FOLDER);
  }

  /** The text of a method that a test calls, if it is one of these. */
  public Optional<String> definition(String method) {
    return switch (method) {
      case "padded" ->
          Optional.of(
              """
              private static byte[] padded(int zerosBefore, byte[] bytes, int zerosAfter) {
                byte[] all = new byte[zerosBefore + bytes.length + zerosAfter];
                System.arraycopy(bytes, 0, all, zerosBefore, bytes.length);
                return all;
              }\
              """);
      case "resource" ->
          Optional.of(
              """
              private static byte[] resource(String name) throws Exception {
                try (%s in = Thread.currentThread().getContextClassLoader().getResourceAsStream(name)) {
                  byte[] bytes = new byte[in.available()];
                  new %s(in).readFully(bytes);
                  return bytes;
                }
              }\
              """
                  .formatted(name(InputStream.class), name(DataInputStream.class)));
      case "document" ->
          Optional.of(
              """
              private static %s document(String xml) throws Exception {
                return %s.newInstance()
                    .newDocumentBuilder()
                    .parse(new %s(xml.getBytes(%s.UTF_8)));
              }\
              """
                  .formatted(
                      name(Document.class),
                      name(DocumentBuilderFactory.class),
                      name(ByteArrayInputStream.class),
                      name(StandardCharsets.class)));
      default -> Optional.empty();
    };
  }

  private String name(Class<?> type) {
    return context.types().of(type);
  }
}
