package org.farkas.jvm.classes;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.base.Reachable;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The methods of a project by their normalised bytecode, with all that each may run or depend on.
 */
@NullMarked
public final class MethodGraph {
  private static final Pattern CLASS_NAME = Pattern.compile("L([^;<]+)");
  private static final Pattern REFLECTIVE =
      Pattern.compile(
          "java/lang/(reflect/|invoke/(Method|Var)Handle|Class\\.(forName|newInstance)).*|java/util/ServiceLoader.*|java/io/Object(In|Out)putStream.*");
  private static final String RESOURCES = "resources";

  /** Stands for whatever reflection or native code may run. */
  private static final String ANYTHING = "anything";

  /** Stands for what a library other than the JDK may do with an object of any class. */
  private static final String LIBRARY_CALL = "call of a library";

  /** A method that the source has. Its lambdas are a part of it. */
  public record Method(ClassNode owner, MethodNode node, SortedSet<Integer> lines) {
    public String title() {
      return MethodFacts.title(owner.name.replace('/', '.'), node);
    }

    public int line() {
      return lines.isEmpty() ? 0 : lines.first();
    }

    public boolean isPublic() {
      return (owner.access & Opcodes.ACC_PUBLIC) != 0
          && (node.access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED)) != 0;
    }
  }

  /** By {@code owner.name(descriptor)}, with the internal name of the class. */
  public final SortedMap<String, Method> methods = new TreeMap<>();

  public final Map<String, ClassNode> classes = new TreeMap<>();

  /** The methods with the name of one that their class inherits from a library. */
  public final Set<String> overriders = new HashSet<>();

  private final Map<Path, ClassPath> entries;
  private final Collection<ClassPath> paths;

  /** Of methods, fields, classes, libraries and resources. */
  private final Map<String, String> hashes = new HashMap<>();

  private final Map<String, Set<String>> users = new HashMap<>();
  private final Map<String, Set<String>> subtypes = new HashMap<>();
  private final Map<Path, String> jars = new HashMap<>();

  /** Reads the classes in some entries, each of a class path. */
  public MethodGraph(Map<Path, ClassPath> entries) {
    this(entries, it -> it);
  }

  /**
   * The methods that may have changed even if private members keep their names, and small private
   * methods are a part of their callers. Those that use reflection count too, unless the only
   * change is new private methods, which no old code asks for by name.
   */
  public Set<String> affectedBeyondPrivateCode(MethodGraph old) {
    PrivateNames names = new PrivateNames(old.classes, classes);
    MethodGraph was = new MethodGraph(old.entries, PrivateCalls::inlined);
    MethodGraph now = new MethodGraph(entries, it -> PrivateCalls.inlined(names.restored(it)));
    Set<String> edited = now.editedSince(was);
    Set<String> affected = new HashSet<>(now.reaching(edited, was));
    if (names.renamesAny() || !edited.stream().allMatch(it -> isAddedPrivately(it, old))) {
      affected.addAll(uncertain(reaching(editedSince(old), old), old, _ -> false));
    }
    return affected;
  }

  private boolean isAddedPrivately(String key, MethodGraph old) {
    Method method = methods.get(key);
    return method != null && !old.methods.containsKey(key) && PrivateNames.isHidden(method.node());
  }

  private MethodGraph(Map<Path, ClassPath> entries, UnaryOperator<ClassNode> normalised) {
    this.entries = entries;
    this.paths = Set.copyOf(entries.values());
    entries.forEach(
        (entry, path) -> {
          path.classesIn(entry).stream()
              .map(path::read)
              .forEach(it -> classes.putIfAbsent(it.name, it));
          ProjectFiles.below(entry, "").stream()
              .filter(it -> !it.toString().endsWith(".class"))
              .sorted()
              .forEach(
                  it ->
                      hashes.merge(
                          RESOURCES,
                          entry.relativize(it) + ContentHash.ofFile(it),
                          String::concat));
        });
    classes
        .keySet()
        .forEach(
            name ->
                supertypes(name)
                    .forEach(it -> subtypes.computeIfAbsent(it, _ -> new HashSet<>()).add(name)));
    classes.values().forEach(it -> add(normalised.apply(it), ClassDeclarations.shape(it)));
  }

  /** A class and all that it extends, as far as the project declares that. */
  public List<String> supertypes(String name) {
    return Reachable.from(
        name,
        it ->
            Optional.ofNullable(classes.get(it)).stream()
                .flatMap(
                    node ->
                        Stream.concat(Stream.ofNullable(node.superName), node.interfaces.stream()))
                .toList());
  }

  /** Whether a class declares or inherits a public method of the project with this signature. */
  public boolean offers(Method method) {
    return classes.containsKey(method.owner().name)
        && !method.node().name.startsWith("<")
        && supertypes(method.owner().name).stream()
            .map(it -> methods.get(it + "." + method.node().name + method.node().desc))
            .anyMatch(it -> it != null && (it.node().access & Opcodes.ACC_PUBLIC) != 0);
  }

  private void use(String user, String used) {
    users.computeIfAbsent(used, _ -> new HashSet<>()).add(user);
  }

  private void add(ClassNode type, String shape) {
    hashes.put(type.name, supertypes(type.name).toString());
    supertypes(type.name).forEach(it -> use(type.name, it + ".<clinit>()V"));
    for (FieldNode field : type.fields) {
      hashes.put(
          type.name + "." + field.name,
          field.desc + field.value + (field.access & Opcodes.ACC_VOLATILE));
    }
    // A library that gets an object may read its fields and annotations.
    hashes.put("shape of " + type.name, shape);
    use("callbacks of " + type.name, "shape of " + type.name);
    Set<String> ofLibraries =
        supertypes(type.name).stream()
            .filter(it -> !classes.containsKey(it))
            .flatMap(
                it ->
                    paths.stream()
                        .flatMap(path -> path.find(it.replace('/', '.')).stream())
                        .limit(1))
            .flatMap(
                it ->
                    Stream.concat(
                        Stream.of(it.getMethods()),
                        Stream.<Class<?>>iterate(it, Objects::nonNull, Class::getSuperclass)
                            .flatMap(each -> Stream.of(each.getDeclaredMethods()))))
            .map(java.lang.reflect.Method::getName)
            .collect(Collectors.toSet());
    for (MethodNode node : type.methods) {
      String key = type.name + "." + node.name + node.desc;
      if (!node.name.startsWith("lambda$")) {
        Method method = new Method(type, node, new TreeSet<>());
        hashes.put(key, hash(key, method, node));
        if ((node.access & Opcodes.ACC_SYNTHETIC) == 0
            && (type.access & Opcodes.ACC_SYNTHETIC) == 0) {
          methods.put(key, method);
        }
        // A library that gets an object may call such a method.
        if (ofLibraries.contains(node.name)) {
          use("callbacks of " + type.name, key);
          overriders.add(key);
        }
      }
    }
  }

  /** Leaves out debug information, and the numbers of variables and lambdas. */
  private String hash(String key, Method method, MethodNode original) {
    ClassWriter writer = new ClassWriter(0);
    writer.visit(Opcodes.V1_8, 0, "Code", null, null, null);
    MethodNode copy =
        new MethodNode(
            original.access & (Opcodes.ACC_STATIC | Opcodes.ACC_SYNCHRONIZED | Opcodes.ACC_NATIVE),
            "code",
            original.desc,
            null,
            null);
    original.accept(copy);
    copy.localVariables = null;
    copy.visibleAnnotations = ClassDeclarations.annotations(copy.visibleAnnotations);
    copy.parameters = null;
    copy.maxLocals = 0;
    copy.maxStack = 0;
    int parameters =
        (Type.getArgumentsAndReturnSizes(original.desc) >> 2)
            - ((original.access & Opcodes.ACC_STATIC) == 0 ? 0 : 1);
    Map<Integer, Integer> slots = new HashMap<>();
    IntUnaryOperator slot =
        it -> it < parameters ? it : slots.computeIfAbsent(it, _ -> parameters + slots.size());
    Set<String> named = new HashSet<>(Set.of(method.owner().name));
    StringBuilder types = new StringBuilder(original.desc + original.signature);
    copy.tryCatchBlocks.stream().flatMap(it -> Stream.ofNullable(it.type)).forEach(named::add);
    boolean passesObjects = false;
    for (AbstractInsnNode each : copy.instructions.toArray()) {
      switch (each) {
        case LineNumberNode it -> {
          method.lines().add(it.line);
          copy.instructions.remove(it);
        }
        case FrameNode it -> copy.instructions.remove(it);
        case VarInsnNode it -> it.var = slot.applyAsInt(it.var);
        case IincInsnNode it -> it.var = slot.applyAsInt(it.var);
        case TypeInsnNode it -> named.add(it.desc);
        case LdcInsnNode it when it.cst instanceof Type type -> types.append(type.getDescriptor());
        case FieldInsnNode it -> {
          named.add(it.owner);
          types.append(it.desc);
          boolean initialises =
              it.getOpcode() == Opcodes.PUTFIELD && original.name.equals("<init>");
          supertypes(it.owner)
              .forEach(
                  owner ->
                      use(
                          initialises ? owner + "." + it.name : key,
                          initialises ? key : owner + "." + it.name));
        }
        case MethodInsnNode it -> {
          call(
              key,
              it.owner,
              it.name + it.desc,
              it.getOpcode() == Opcodes.INVOKEVIRTUAL || it.getOpcode() == Opcodes.INVOKEINTERFACE);
          types.append(it.desc);
          passesObjects |=
              !classes.containsKey(it.owner)
                  && (hasObjects(it.desc) || it.owner.startsWith("java/util/"));
        }
        case InvokeDynamicInsnNode it -> {
          types.append(it.desc);
          passesObjects |= hasObjects(it.desc);
          it.bsmArgs =
              Stream.of(it.bsmArgs)
                  .map(
                      argument ->
                          argument instanceof Handle handle
                              ? handle(key, method, handle)
                              : argument)
                  .toArray();
        }
        default -> {}
      }
    }
    CLASS_NAME.matcher(types).results().forEach(it -> named.add(it.group(1)));
    named.forEach(it -> useType(key, it));
    if (passesObjects) {
      named.stream()
          .filter(classes::containsKey)
          .flatMap(this::related)
          .forEach(it -> use(key, "callbacks of " + it));
      use(key, "any callback");
    }
    if ((original.access & Opcodes.ACC_NATIVE) != 0) {
      use(key, ANYTHING);
    }
    copy.accept(writer);
    return ContentHash.ofBytes(writer.toByteArray());
  }

  private static boolean hasObjects(String descriptor) {
    return descriptor
        .substring(0, descriptor.indexOf(')'))
        .replace("Ljava/lang/String;", "")
        .contains("L");
  }

  private Object handle(String key, Method method, Handle handle) {
    call(
        key,
        handle.getOwner(),
        handle.getName() + (handle.getTag() <= Opcodes.H_PUTSTATIC ? "" : handle.getDesc()),
        true);
    return method.owner().methods.stream()
        .filter(it -> it.name.startsWith("lambda$") && it.name.equals(handle.getName()))
        .findFirst()
        .<Object>map(it -> hash(key, method, it))
        .orElse(handle);
  }

  /** The classes whose code an object of a type may have. */
  private Stream<String> related(String type) {
    return subtypes.getOrDefault(type, Set.of(type)).stream()
        .flatMap(it -> supertypes(it).stream())
        .distinct();
  }

  private void call(String key, String owner, String member, boolean virtual) {
    useType(key, owner);
    (virtual
            ? related(owner)
            : member.startsWith("<") ? Stream.of(owner) : supertypes(owner).stream())
        .forEach(it -> use(key, it + "." + member));
    if (member.startsWith("getResource") || owner.equals("java/util/ResourceBundle")) {
      use(key, RESOURCES);
    }
    if (!classes.containsKey(owner)
        && !owner.startsWith("java/")
        && member.contains("(")
        && hasObjects(member.substring(member.indexOf('(')))) {
      use(key, LIBRARY_CALL);
    }
    if (REFLECTIVE.matcher(owner + "." + member).matches()) {
      use(key, ANYTHING);
    }
  }

  private void useType(String key, String type) {
    for (String each : supertypes(type)) {
      use(key, each);
      if (!classes.containsKey(each)) {
        hashes.computeIfAbsent(
            each,
            _ ->
                paths.stream()
                    .flatMap(it -> it.entryOf(each.replace('/', '.')).stream())
                    .distinct()
                    .map(it -> jars.computeIfAbsent(it, ContentHash::ofFile))
                    .sorted()
                    .collect(Collectors.joining()));
      }
    }
  }

  /** Whether the project has code that may find any member by its name. */
  public boolean usesReflection() {
    return users.containsKey(ANYTHING);
  }

  /** Whether its code, or a library such as a JSON mapper, may list the fields of any object. */
  public boolean exposesFields() {
    return usesReflection() || users.containsKey(LIBRARY_CALL);
  }

  /** The methods, fields, classes and libraries that differ from an earlier version. */
  public Set<String> editedSince(MethodGraph old) {
    return Stream.concat(hashes.keySet().stream(), old.hashes.keySet().stream())
        .filter(it -> !hashes.getOrDefault(it, "").equals(old.hashes.getOrDefault(it, "")))
        .collect(Collectors.toSet());
  }

  /** These and all that depend on them in either version. */
  public Set<String> reaching(Collection<String> keys, MethodGraph old) {
    return reaching(keys, old, _ -> false);
  }

  /** The same without some, and without what depends only on those. */
  public Set<String> reaching(
      Collection<String> keys, MethodGraph old, Predicate<String> excluded) {
    return Reachable.fromAll(
        keys.stream().filter(excluded.negate()).toList(),
        (String it) ->
            Stream.of(this, old)
                .flatMap(graph -> graph.users.getOrDefault(it, Set.of()).stream())
                .filter(excluded.negate()));
  }

  /**
   * The methods that may reach affected code through reflection or a library, which no type shows.
   */
  public Set<String> uncertain(Set<String> affected, MethodGraph old, Predicate<String> excluded) {
    boolean callbacks = affected.stream().anyMatch(it -> it.startsWith("callbacks of "));
    return reaching(
        affected.isEmpty()
            ? List.of()
            : callbacks ? List.of(ANYTHING, "any callback") : List.of(ANYTHING),
        old,
        excluded);
  }
}
