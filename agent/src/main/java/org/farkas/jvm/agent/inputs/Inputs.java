package org.farkas.jvm.agent.inputs;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import org.jspecify.annotations.NullMarked;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/**
 * How candidates make files, bytes and XML nodes. A written test has the same as expressions and
 * helper methods; see {@code org.farkas.jvm.source.InputSource}.
 */
@NullMarked
public final class Inputs {
  private static final int MAX_PADDING = 1 << 16;
  private static final Pattern NAME = Pattern.compile("\\w[\\w-]{0,30}(\\.\\w{1,12}){0,2}");

  private Inputs() {}

  public static Path folder() {
    return TestFiles.folder();
  }

  /** A file that does not exist yet. */
  public static Path path(String fileName) {
    if (!NAME.matcher(fileName).matches()) {
      throw new IllegalArgumentException("no plain file name");
    }
    return folder().resolve(fileName);
  }

  public static Path file(String fileName, byte[] contents) throws IOException {
    return Files.write(path(fileName), contents, StandardOpenOption.CREATE_NEW);
  }

  public static File toFile(Path path) {
    return path.toFile();
  }

  public static String nameOf(Path path) {
    return path.toString();
  }

  public static byte[] encoded(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  public static byte[] decoded(String base64) {
    return Base64.getDecoder().decode(base64);
  }

  /** It has no document type, which could name a file or a host. */
  public static Document document(String xml) throws Exception {
    if (xml.contains("<!")) {
      throw new IllegalArgumentException("no plain document");
    }
    return DocumentBuilderFactory.newDefaultInstance()
        .newDocumentBuilder()
        .parse(new ByteArrayInputStream(encoded(xml)));
  }

  public static Element element(Document document) {
    return document.getDocumentElement();
  }

  /** Some bytes between zeros. */
  public static byte[] padded(int before, byte[] bytes, int after) {
    byte[] all =
        new byte
            [Objects.checkIndex(before, MAX_PADDING)
                + bytes.length
                + Objects.checkIndex(after, MAX_PADDING)];
    System.arraycopy(bytes, 0, all, before, bytes.length);
    return all;
  }

  public static byte[] resource(String name) throws IOException, URISyntaxException {
    return Files.readAllBytes(
        Path.of(
            Objects.requireNonNull(Thread.currentThread().getContextClassLoader().getResource(name))
                .toURI()));
  }
}
