package org.farkas.jvm.source;

import java.util.Collection;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.agent.ContainerKind;
import org.farkas.jvm.classes.JavaLiterals;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the members of a test class that restore static state after each test, as {@link
 * org.farkas.jvm.agent.StaticState} does. They handle only what the tests change.
 */
@NullMarked
public final class StaticStateSource {
  static final String FIELD = "undo";

  /** The statements that run before and after each test. */
  public static final String SAVE = "saveStaticState();", RESTORE = "restoreStaticState();";

  private static final String MEMBERS =
      """
      private final <java.util.Deque><AutoCloseable> undo = new <java.util.ArrayDeque><>();

      private void saveStaticState() throws Exception {
        save(
      %s);
      }

      private void restoreStaticState() throws Exception {
        for (AutoCloseable each : undo) {
          try {
            each.close();
          } catch (UnsupportedOperationException e) {
            // A read-only view is restored with the collection that it shows.
          }
        }
      }

      private static <java.lang.reflect.Field> field(String className, String name) throws Exception {
        <java.lang.reflect.Field> field = Class.forName(className).getDeclaredField(name);
        field.setAccessible(true);
        return field;
      }

      /** Saves the static fields, and the other fields in every object that is reached from them. */
      @SuppressWarnings("unchecked")
      private void save(<java.lang.reflect.Field>... fields) throws Exception {
        <java.util.List><Object> reached = new <java.util.ArrayList><>();
        <java.util.Map><Object, Boolean> seen = new <java.util.IdentityHashMap><>();
        reached.add(null); // the owner of the static fields
        for (int next = 0; next < reached.size(); next++) {
          <final>Object owner = reached.get(next);
          if (seen.put(owner, true) != null) {
            continue;
          }
          for (<final><java.lang.reflect.Field> field : fields) {
            boolean isStatic = <java.lang.reflect.Modifier>.isStatic(field.getModifiers());
            if (isStatic ? owner == null : field.getDeclaringClass().isInstance(owner)) {
              <final>Object value = field.get(owner);
              reached.add(value);
              if (!<java.lang.reflect.Modifier>.isFinal(field.getModifiers())) {
                undo.push(<do>field.set(owner, value)<done>);
              }
            }
          }
      %s  }
      }
      """;

  private StaticStateSource() {}

  /**
   * Returns the members.
   *
   * @param changes fields as {@code class#field}, and names of {@link ContainerKind}s
   */
  public static String of(Collection<String> changes, SourceContext context) {
    String fields =
        changes.stream()
            .filter(each -> each.contains("#"))
            .map(
                each ->
                    "      field(%s, %s)"
                        .formatted(
                            JavaLiterals.of(each.substring(0, each.indexOf('#'))),
                            JavaLiterals.of(each.substring(each.indexOf('#') + 1))))
            .collect(Collectors.joining(",\n"));
    String containers =
        Stream.of(ContainerKind.values())
            .filter(each -> changes.contains(each.name()))
            .map(each -> saving(each).indent(4))
            .collect(Collectors.joining());
    return filled(MEMBERS, context).formatted(fields, filled(containers, context));
  }

  private static String filled(String template, SourceContext context) {
    boolean lambdas = context.lambdas();
    String anonymous = "new AutoCloseable() { public void close() throws Exception {";
    return Pattern.compile("<([a-z][\\w.]+)>")
        .matcher(template)
        .replaceAll(
            it ->
                switch (it.group(1)) {
                  case "final" -> lambdas ? "" : "final ";
                  case "begin" -> lambdas ? "() -> {" : anonymous;
                  case "end" -> lambdas ? "}" : "} }";
                  case "do" -> lambdas ? "() -> " : anonymous + " ";
                  case "done" -> lambdas ? "" : "; } }";
                  default -> context.types().of(it.group(1));
                });
  }

  /** The statement that saves {@code owner} if it is of this kind. */
  private static String saving(ContainerKind kind) {
    return switch (kind) {
      case ARRAY ->
          """
          if (owner != null && owner.getClass().isArray()) {
            for (int i = 0; i < <java.lang.reflect.Array>.getLength(owner); i++) {
              <final>int index = i;
              <final>Object value = <java.lang.reflect.Array>.get(owner, i);
              reached.add(value);
              undo.push(<do><java.lang.reflect.Array>.set(owner, index, value)<done>);
            }
          }
          """;
      case COLLECTION ->
          """
          if (owner instanceof <java.util.ArrayList>
              || (owner instanceof <java.util.Collection> && owner.getClass().getClassLoader() == null)) {
            <final><java.util.Collection><Object> all = (<java.util.Collection><Object>) owner;
            <final><java.util.List><Object> copy = new <java.util.ArrayList><>(all);
            reached.addAll(copy);
            undo.push(<begin>
              if (copy.equals(new <java.util.ArrayList><>(all))) {
                return;
              }
              if (all instanceof <java.util.List> && all.size() == copy.size()) {
                <java.util.Collections>.copy((<java.util.List><Object>) all, copy);
              } else {
                all.clear();
                all.addAll(copy);
              }
            <end>);
          }
          """;
      case MAP ->
          """
          if (owner instanceof <java.util.HashMap>
              || (owner instanceof <java.util.Map> && owner.getClass().getClassLoader() == null)) {
            <final><java.util.Map><Object, Object> map = (<java.util.Map><Object, Object>) owner;
            <final><java.util.List><Object> keys = new <java.util.ArrayList><>(map.keySet());
            <final><java.util.List><Object> values = new <java.util.ArrayList><>(map.values());
            reached.addAll(keys);
            reached.addAll(values);
            undo.push(<begin>
              if (!keys.equals(new <java.util.ArrayList><>(map.keySet()))
                  || !values.equals(new <java.util.ArrayList><>(map.values()))) {
                map.clear();
                for (int i = 0; i < keys.size(); i++) {
                  map.put(keys.get(i), values.get(i));
                }
              }
            <end>);
          }
          """;
      case ATOMIC_BOOLEAN -> atomic("AtomicBoolean", "boolean");
      case ATOMIC_INTEGER -> atomic("AtomicInteger", "int");
      case ATOMIC_LONG -> atomic("AtomicLong", "long");
      case ATOMIC_REFERENCE ->
          """
          if (owner instanceof <java.util.concurrent.atomic.AtomicReference>) {
            <final>Object value = ((<java.util.concurrent.atomic.AtomicReference><Object>) owner).get();
            reached.add(value);
            undo.push(<do>((<java.util.concurrent.atomic.AtomicReference><Object>) owner).set(value)<done>);
          }
          """;
      case BIT_SET ->
          """
          if (owner instanceof <java.util.BitSet>) {
            <final><java.util.BitSet> bits = (<java.util.BitSet>) owner;
            <final>long[] words = bits.toLongArray();
            undo.push(<begin>
              bits.clear();
              bits.or(<java.util.BitSet>.valueOf(words));
            <end>);
          }
          """;
      case STRING_BUILDER ->
          """
          if (owner instanceof StringBuilder) {
            <final>String text = owner.toString();
            undo.push(<do>((StringBuilder) owner).replace(0, Integer.MAX_VALUE, text)<done>);
          }
          """;
    };
  }

  private static String atomic(String type, String primitive) {
    return """
    if (owner instanceof %1$s) {
      <final>%2$s value = ((%1$s) owner).get();
      undo.push(<do>((%1$s) owner).set(value)<done>);
    }
    """
        .formatted("<java.util.concurrent.atomic." + type + ">", primitive);
  }
}
