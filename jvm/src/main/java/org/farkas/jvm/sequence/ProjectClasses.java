package org.farkas.jvm.sequence;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.jvm.classes.ClassUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/** The class files around a unit, each read once. Names may have dots or slashes. */
@NullMarked
final class ProjectClasses {
  private static final Pattern BEAN =
      Pattern.compile(
          "Service|\\w*Component|Repository|(Rest)?Controller|Configuration|ConfigurationProperties"
              + "|Singleton|Stateless|Stateful|(Application|Request|Session)Scoped|Dependent|Mapper|FeignClient");
  private static final Pattern INJECTED =
      Pattern.compile(
          "Autowired|Inject|Resource|EJB|Value|Persistence(Context|Unit)|Context|ConfigProperty|RestClient");

  private final ClassUnit unit;
  private final Map<String, Optional<ClassNode>> nodes = new HashMap<>();
  private final Map<String, Optional<Class<?>>> classes = new HashMap<>();
  private final Map<String, Boolean> libraries = new HashMap<>();

  ProjectClasses(ClassUnit unit) {
    this.unit = unit;
  }

  Optional<Class<?>> find(String name) {
    return classes.computeIfAbsent(name.replace('/', '.'), unit.classPath()::find);
  }

  /** Empty for a class of the JDK, and for one that cannot be loaded. */
  Optional<ClassNode> node(String name) {
    return nodes.computeIfAbsent(
        name.replace('/', '.'),
        key ->
            find(key)
                .filter(each -> !each.isArray() && !Visibility.isJdk(each))
                .map(_ -> unit.classPath().read(key)));
  }

  boolean isUnderTest(String name) {
    return unit.classNames().contains(name.replace('/', '.'));
  }

  /** Whether a class lies in a jar other than that of the unit. */
  boolean isOfLibrary(String name) {
    return libraries.computeIfAbsent(
        name.replace('/', '.'),
        key -> {
          Optional<Path> own = unit.classPath().entryOf(unit.name());
          return unit.classPath()
              .entryOf(key)
              .filter(each -> !own.equals(Optional.of(each)) && !Files.isDirectory(each))
              .isPresent();
        });
  }

  /** The code that a call runs, if it is the project's and not that of another bean. */
  Optional<MethodNode> helper(String owner, String name, String descriptor) {
    return Optional.of(owner)
        .filter(each -> !each.startsWith("java/") && !isOfLibrary(each))
        .flatMap(this::node)
        .flatMap(
            node ->
                node.methods.stream()
                    .filter(each -> each.name.equals(name) && each.desc.equals(descriptor))
                    .findFirst()
                    .or(() -> helper(node.superName, name, descriptor))
                    .filter(
                        each ->
                            (each.access & Opcodes.ACC_STATIC) != 0
                                || !isBean(node)
                                || isExtended(node)));
  }

  private boolean isExtended(ClassNode node) {
    return find(unit.name())
        .flatMap(top -> find(node.name).filter(each -> each.isAssignableFrom(top)))
        .isPresent();
  }

  /** Whether a container creates the objects of a class. */
  static boolean isBean(ClassNode node) {
    return has(BEAN, node.visibleAnnotations, node.invisibleAnnotations)
        || node.fields.stream().anyMatch(ProjectClasses::isInjected)
        || node.methods.stream().anyMatch(ProjectClasses::isInjected);
  }

  static boolean isInjected(FieldNode field) {
    return has(INJECTED, field.visibleAnnotations, field.invisibleAnnotations);
  }

  static boolean isInjected(MethodNode method) {
    return has(INJECTED, method.visibleAnnotations, method.invisibleAnnotations);
  }

  /** Annotations count by their simple names. */
  private static boolean has(
      Pattern names,
      @Nullable List<AnnotationNode> visible,
      @Nullable List<AnnotationNode> invisible) {
    return Stream.concat(Stream.ofNullable(visible), Stream.ofNullable(invisible))
        .flatMap(List::stream)
        .anyMatch(each -> names.matcher(each.desc.replaceAll("^L(.*[/$])?|;", "")).matches());
  }
}
