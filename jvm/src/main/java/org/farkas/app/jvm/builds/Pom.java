package org.farkas.app.jvm.builds;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.NullMarked;

/** An element of a {@code pom.xml}, or of the effective POM that Maven writes. */
@NullMarked
record Pom(String name, String text, List<Pom> children) {
  private static final Pattern LEAF = Pattern.compile("<([^<>]++)>[^<]*+</\\1>");

  /** The projects of a file; none if it cannot be read. */
  static List<Pom> read(Path file) {
    try {
      Pom document = parse(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
      return Stream.concat(document.all("project"), document.all("projects/project")).toList();
    } catch (IOException _) {
      return List.of();
    }
  }

  /** A document; an empty one if the text is no XML. */
  static Pom parse(String xml) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    // Maven accepts the entities of HTML, which are common in the names of developers.
    factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, false);
    try {
      return element(
          "",
          factory.createXMLStreamReader(
              new StringReader(wellFormed(xml.substring(Math.max(0, xml.indexOf('<')))))));
    } catch (XMLStreamException _) {
      return new Pom("", "", List.of());
    }
  }

  /**
   * A plugin may set a property whose name is not valid in XML. Maven writes it all the same, and
   * then leaves a declaration before each project.
   */
  private static String wellFormed(String xml) {
    return LEAF.matcher(xml.replaceAll("<\\?xml [^>]*>", ""))
        .replaceAll(it -> it.group(1).matches("[\\p{L}_][\\p{L}\\w.-]*\\s*") ? "$0" : "");
  }

  /** Reads up to the end of the current element. */
  private static Pom element(String name, XMLStreamReader xml) throws XMLStreamException {
    StringBuilder text = new StringBuilder();
    List<Pom> children = new ArrayList<>();
    while (xml.hasNext() && xml.next() != XMLStreamConstants.END_ELEMENT) {
      if (xml.isStartElement()) {
        children.add(element(xml.getLocalName(), xml));
      } else if (xml.isCharacters()) {
        text.append(xml.getText());
      }
    }
    return new Pom(name, text.toString().strip(), children);
  }

  /** The elements at a path such as {@code modules/module}. */
  Stream<Pom> all(String path) {
    Stream<Pom> found = Stream.of(this);
    for (String step : path.split("/", -1)) {
      found = found.flatMap(each -> each.children.stream()).filter(each -> each.name.equals(step));
    }
    return found;
  }

  /** The POM files of the modules that this project or profile lists, if it is in this file. */
  Stream<Path> modules(Path file) {
    return Stream.concat(all("modules/module"), all("subprojects/subproject"))
        .map(each -> file.resolveSibling(each.text()))
        .map(each -> Files.isDirectory(each) ? each.resolve(MavenProject.POM) : each);
  }

  /** The same without the elements that match, at any depth. */
  Pom without(Predicate<Pom> unwanted) {
    return new Pom(
        name,
        text,
        children.stream()
            .filter(unwanted.negate())
            .map(it -> it.without(unwanted))
            .filter(it -> !it.children.isEmpty() || !it.name.matches("dependencies|plugins|build"))
            .toList());
  }

  /** The text of the first element at a path; empty if there is none. */
  String text(String path) {
    return all(path).findFirst().map(Pom::text).orElse("");
  }
}
