package org.farkas.jvm.classes;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.jvm.decisions.SourceBody;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Finds the labels of the source behind the keys of a switch instruction. */
@NullMarked
record SwitchLabels(List<SourceBody> bodies, ClassPath classPath) {
  /** A switch of the source, with its labels by their keys. */
  record Match(SourceBody.Switch source, Map<Integer, SourceBody.Case> byKey) {
    /** Empty for an unwritten default. */
    Optional<SourceBody.Case> labelOf(Goal branch) {
      AbstractInsnNode choice = branch.instruction().orElseThrow();
      return MethodCode.keys(choice).entrySet().stream()
          .filter(it -> branch.edges().contains(branch.method().code().edge(choice, it.getValue())))
          .flatMap(it -> Stream.ofNullable(byKey.get(it.getKey())))
          .findFirst()
          .or(source::fallback);
    }
  }

  /**
   * The keys of labels that share an edge. The gaps of a table lead to the default, like a label
   * just before it. If the two cannot be told apart, the gaps count as labels, so that none is
   * lost.
   */
  Set<Integer> sharingKeys(AbstractInsnNode choice) {
    Map<Integer, Integer> positions = MethodCode.keys(choice);
    Set<Integer> listed = keysBesideDefault(choice);
    Set<Integer> written =
        match(choice)
            .map(it -> it.byKey().keySet())
            .orElseGet(
                () ->
                    near(choice).anyMatch(it -> it.cases().size() > listed.size())
                        ? positions.keySet()
                        : listed);
    Set<Integer> used = new HashSet<>(Set.of(0));
    Set<Integer> sharing = new HashSet<>();
    positions.forEach(
        (key, position) -> {
          if (written.contains(key) && !used.add(position)) {
            sharing.add(key);
          }
        });
    return sharing;
  }

  /** Whether it is a default from which gaps may have been separated. */
  boolean isIncompleteDefault(Goal goal) {
    return goal.kind() == Goal.Kind.CASE
        && goal.instruction()
            .filter(
                it ->
                    goal.edges().contains(goal.method().code().edge(it, 0)) && match(it).isEmpty())
            .filter(
                it -> near(it).anyMatch(each -> each.cases().size() < keysBesideDefault(it).size()))
            .isPresent();
  }

  /** Empty unless exactly one switch of the source has the line and the keys of the instruction. */
  Optional<Match> match(AbstractInsnNode choice) {
    List<Match> all = near(choice).flatMap(it -> match(choice, it).stream()).toList();
    return all.stream().findFirst().filter(_ -> all.size() == 1);
  }

  private Optional<Match> match(AbstractInsnNode choice, SourceBody.Switch source) {
    Map<Object, Integer> named = namedKeys(choice);
    Map<Integer, SourceBody.Case> byKey = new HashMap<>();
    for (SourceBody.Case each : source.cases()) {
      each.value()
          .map(
              it ->
                  it instanceof Number number ? Integer.valueOf(number.intValue()) : named.get(it))
          .ifPresent(key -> byKey.put(key, each));
    }
    return Optional.of(new Match(source, byKey))
        .filter(
            _ ->
                byKey.size() == source.cases().size()
                    && MethodCode.keys(choice).keySet().containsAll(byKey.keySet())
                    && byKey.keySet().containsAll(keysBesideDefault(choice)));
  }

  private Stream<SourceBody.Switch> near(AbstractInsnNode choice) {
    int line = MethodCode.line(choice);
    return bodies.stream()
        .flatMap(it -> it.switches().stream())
        .filter(it -> it.firstLine() <= line && line <= it.lastLine());
  }

  private static Set<Integer> keysBesideDefault(AbstractInsnNode choice) {
    Map<Integer, Integer> positions = MethodCode.keys(choice);
    positions.values().removeIf(it -> it == 0);
    return positions.keySet();
  }

  /** The numbers that javac has given to strings, or to the names of enum constants. */
  private Map<Object, Integer> namedKeys(AbstractInsnNode choice) {
    List<AbstractInsnNode> before = backwards(choice.getPrevious());
    boolean mapped = before.getFirst().getOpcode() == Opcodes.IALOAD;
    if (before.get(mapped ? 1 : 0) instanceof MethodInsnNode call && call.name.equals("ordinal")) {
      return mapped ? switchMap(before, call.owner) : ordinals(call.owner);
    }
    // if (operand.equals("text")) key = 2;
    Map<Object, Integer> keys = new HashMap<>();
    for (int i = 0; before.getFirst().getOpcode() == Opcodes.ILOAD && i + 3 < before.size(); i++) {
      if (before.get(i + 3) instanceof LdcInsnNode text
          && MethodCode.constant(before.get(i)).orElse(null) instanceof Integer key) {
        keys.putIfAbsent(text.cst, key);
      }
    }
    return keys;
  }

  private Map<Object, Integer> ordinals(String type) {
    Map<Object, Integer> keys = new HashMap<>();
    read(type)
        .flatMap(it -> it.fields.stream())
        .filter(it -> (it.access & Opcodes.ACC_ENUM) != 0)
        .forEachOrdered(it -> keys.put(it.name, keys.size()));
    return keys;
  }

  private Map<Object, Integer> switchMap(List<AbstractInsnNode> before, String type) {
    List<AbstractInsnNode> code =
        before.stream()
            .flatMap(
                it ->
                    it instanceof FieldInsnNode map && map.name.startsWith("$SwitchMap$")
                        ? read(map.owner)
                        : Stream.empty())
            .limit(1)
            .flatMap(it -> it.methods.stream())
            .flatMap(it -> backwards(it.instructions.getLast()).stream())
            .toList();
    // map[Type.NAME.ordinal()] = 2;
    Map<Object, Integer> keys = new HashMap<>();
    for (int i = 0; i + 2 < code.size(); i++) {
      if (code.get(i + 2) instanceof FieldInsnNode constant
          && constant.owner.equals(type)
          && MethodCode.constant(code.get(i)).orElse(null) instanceof Integer key) {
        keys.put(constant.name, key);
      }
    }
    return keys;
  }

  private Stream<ClassNode> read(String type) {
    return Stream.of(type.replace('/', '.'))
        .filter(it -> classPath.bytes(it).isPresent())
        .map(classPath::read);
  }

  private static List<AbstractInsnNode> backwards(AbstractInsnNode last) {
    return Stream.iterate(last, Objects::nonNull, AbstractInsnNode::getPrevious)
        .filter(it -> it.getOpcode() >= 0)
        .toList();
  }
}
