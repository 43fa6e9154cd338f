package org.farkas;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.farkas.testing.Modules;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/** The checker's Maven module stays apart from the searches. */
class ModuleBoundariesTest {
  @Test
  void theCheckerSeesOnlyTheProgramAndCore() throws Exception {
    assertThat(usedModules("c/checker")).containsExactly("farkas-c-program");
    assertThat(usedModules("c/program")).containsExactly("farkas-core");
    assertThat(usedModules("core")).isEmpty();
  }

  @Test
  void theListOfModulesIsThatOfTheBuild() throws Exception {
    assertThat(Modules.ALL).isEqualTo(texts("", "/project/modules/module"));
  }

  private static List<String> usedModules(String module) throws Exception {
    return texts(module, "/project/dependencies/dependency[groupId='org.farkas']/artifactId");
  }

  private static List<String> texts(String module, String path) throws Exception {
    Document pom =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(Modules.ROOT.resolve(module).resolve("pom.xml").toFile());
    NodeList found =
        (NodeList)
            XPathFactory.newInstance().newXPath().evaluate(path, pom, XPathConstants.NODESET);
    return IntStream.range(0, found.getLength())
        .mapToObj(i -> found.item(i).getTextContent())
        .toList();
  }
}
