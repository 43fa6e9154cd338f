package org.farkas.jvm.existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

class AgentFolderTest {
  @Test
  void theAgentNeedsNoLanguageFeatureAfterJava8AndHidesNoClassOfTheProject() throws IOException {
    Map<String, byte[]> classes = AgentFolder.agentClasses();
    assertThat(classes).containsKey("org/farkas/jvm/agent/existing/asm/ClassReader");
    for (byte[] bytes : classes.values()) {
      ClassNode node = new ClassNode();
      new ClassReader(bytes).accept(node, 0);
      assertThat(node.name).startsWith("org/farkas/");
      assertThat(node.version & 0xffff).isLessThanOrEqualTo(Opcodes.V1_8);
      assertThat(node.nestMembers).as(node.name).isNull();
      assertThat(node.methods)
          .allSatisfy(
              method ->
                  assertThat(method.instructions.toArray())
                      .as(node.name + "." + method.name)
                      .noneMatch(InvokeDynamicInsnNode.class::isInstance));
    }
  }
}
