package org.farkas.jvm.trial;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Assertions that hold on the project's JDK but not on Farkas's. A comment marks them. On Farkas's
 * JDK their arguments are evaluated, but not compared.
 */
@NullMarked
public final class JdkSpecificLines {
  private static final Pattern ASSERTION = Pattern.compile("\\s+assert(Equals|True|False)\\(.*");
  private static final Pattern MARKED = Pattern.compile(".* // on JDK (\\d+)");

  private JdkSpecificLines() {}

  /** The text with a comment on the assertions in some lines, counted from 1. */
  public static String marked(String text, IntPredicate lines, int release) {
    List<String> all = text.lines().toList();
    return IntStream.range(0, all.size())
        .mapToObj(
            i ->
                all.get(i)
                    + (lines.test(i + 1) && ASSERTION.matcher(all.get(i)).matches()
                        ? " // on JDK " + release + "\n"
                        : "\n"))
        .collect(Collectors.joining());
  }

  /** Whether no assertion in some sources is marked for another release. */
  static boolean areFor(int release, Map<String, String> sources) {
    return sources.values().stream()
        .flatMap(String::lines)
        .map(MARKED::matcher)
        .allMatch(each -> !each.matches() || each.group(1).equals(Integer.toString(release)));
  }

  /** The compiled test classes, without the assertions that their sources mark for another JDK. */
  static Map<String, byte[]> without(Map<String, byte[]> classes, Map<String, String> sources) {
    Map<String, byte[]> changed = new HashMap<>(classes);
    sources.forEach(
        (path, text) -> {
          Set<Integer> lines = markedLines(text.lines().toList());
          if (!lines.isEmpty()) {
            changed.computeIfPresent(
                path.replaceFirst("\\.java$", "").replace('/', '.'),
                (_, bytes) -> without(bytes, lines));
          }
        });
    return changed;
  }

  /** A formatter may have wrapped the statement, so that the comment stands after its start. */
  private static Set<Integer> markedLines(List<String> lines) {
    return IntStream.range(0, lines.size())
        .filter(i -> MARKED.matcher(lines.get(i)).matches())
        .flatMap(
            i ->
                IntStream.iterate(i, each -> each >= 0, each -> each - 1)
                    .filter(each -> ASSERTION.matcher(lines.get(each)).matches())
                    .limit(1))
        .mapToObj(i -> i + 1)
        .collect(Collectors.toSet());
  }

  private static byte[] without(byte[] bytes, Set<Integer> lines) {
    ClassNode node = new ClassNode();
    new ClassReader(bytes).accept(node, 0);
    for (MethodNode method : node.methods) {
      int line = 0;
      for (AbstractInsnNode each : method.instructions.toArray()) {
        line = each instanceof LineNumberNode number ? number.line : line;
        if (each instanceof MethodInsnNode call
            && call.owner.startsWith("org/junit/")
            && call.desc.endsWith(")V")
            && lines.contains(line)) {
          for (Type argument : Type.getArgumentTypes(call.desc)) {
            method.instructions.insert(
                call, new InsnNode(argument.getSize() == 2 ? Opcodes.POP2 : Opcodes.POP));
          }
          method.instructions.remove(call);
        }
      }
    }
    ClassWriter writer = new ClassWriter(0);
    node.accept(writer);
    return writer.toByteArray();
  }
}
