package org.farkas.app.jvm;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.NullMarked;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** An element of a {@code pom.xml}, or of the effective POM that Maven writes. */
@NullMarked
record Pom(Element element) {
  /** The projects of a file; none if it cannot be read. */
  static List<Pom> read(Path file) {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      DocumentBuilder builder = factory.newDocumentBuilder();
      builder.setErrorHandler(new DefaultHandler()); // the default one prints
      Pom top = new Pom(builder.parse(file.toFile()).getDocumentElement());
      return top.element.getTagName().equals("projects")
          ? top.all("project").toList()
          : List.of(top);
    } catch (IOException | SAXException | ParserConfigurationException _) {
      return List.of();
    }
  }

  /** The elements at a path such as {@code modules/module}. */
  Stream<Pom> all(String path) {
    Stream<Pom> found = Stream.of(this);
    for (String name : path.split("/", -1)) {
      found = found.flatMap(each -> each.children(name));
    }
    return found;
  }

  private Stream<Pom> children(String name) {
    NodeList nodes = element.getChildNodes();
    return IntStream.range(0, nodes.getLength())
        .mapToObj(nodes::item)
        .filter(each -> each.getNodeType() == Node.ELEMENT_NODE && each.getNodeName().equals(name))
        .map(each -> new Pom((Element) each));
  }

  String text() {
    return element.getTextContent().strip();
  }

  /** The text of the first element at a path; empty if there is none. */
  String text(String path) {
    return all(path).findFirst().map(Pom::text).orElse("");
  }
}
