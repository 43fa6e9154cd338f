package org.farkas.report.ci;

import java.io.StringWriter;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** An XML document under construction. The JDK's serialiser escapes and indents it. */
@NullMarked
final class XmlText {
  private final Document document;

  XmlText() {
    try {
      document = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().newDocument();
    } catch (ParserConfigurationException e) {
      throw new IllegalStateException("every JDK has a DOM", e);
    }
  }

  Element root(String name) {
    return add(document, name);
  }

  Element add(Node parent, String name) {
    Element element = document.createElement(name);
    parent.appendChild(element);
    return element;
  }

  static void set(Element element, String attribute, Object value) {
    element.setAttribute(attribute, Printable.of(value.toString()));
  }

  static void setText(Element element, String text) {
    element.setTextContent(Printable.of(text));
  }

  String text() {
    StringWriter text = new StringWriter();
    text.write("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    try {
      Transformer serialiser = TransformerFactory.newDefaultInstance().newTransformer();
      serialiser.setOutputProperty(OutputKeys.OMIT_XML_DECLARATION, "yes");
      serialiser.setOutputProperty(OutputKeys.INDENT, "yes");
      serialiser.transform(new DOMSource(document), new StreamResult(text));
    } catch (TransformerException e) {
      throw new IllegalStateException("a document of printable text can be written", e);
    }
    return text.toString();
  }
}
