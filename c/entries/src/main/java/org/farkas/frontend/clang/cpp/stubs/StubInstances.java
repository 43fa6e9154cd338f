package org.farkas.frontend.clang.cpp.stubs;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXFinalAttr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_RValueReference;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppDeclarations;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.InnerMember;
import org.jspecify.annotations.NullMarked;

/** Writes the C++ that builds an object of one of the user's classes for {@link StubValues}. */
@NullMarked
public final class StubInstances {
  private static final Pattern SETTER = Pattern.compile("(?i)set_?(\\w+)");

  private static final int MOST_FACTORIES = 4;

  private final StubPlan plan;
  private final StubContext file;
  private final CppClasses classes;
  private final StubValues values;
  private final String scope;

  /** The classes whose constructor arguments are being made; they are no arguments of these. */
  private final Set<String> building = new HashSet<>();

  /**
   * How an object is built.
   *
   * @param type its class, or the fake of that
   */
  public record Construction(String type, List<String> arguments) {
    String initialiser() {
      return arguments.isEmpty() ? "{}" : "(%s)".formatted(String.join(", ", arguments));
    }
  }

  StubInstances(StubPlan plan, StubValues values, String scope) {
    this.plan = plan;
    this.file = plan.context();
    this.classes = file.classes();
    this.values = values;
    this.scope = scope;
  }

  /** Statements that return an object. */
  public Optional<String> value(CXType type, String name) {
    return constructed(type, name).map(it -> factories(type, name) + it);
  }

  private Optional<String> constructed(CXType type, String name) {
    return direct(type, name)
        .map(
            made -> {
              String members = assignments(type, "object.", name);
              return members.isEmpty()
                  ? "return %s%s;".formatted(made.type(), made.initialiser())
                  : "%s object%s; %sreturn object;"
                      .formatted(made.type(), made.initialiser(), members);
            });
  }

  /**
   * Statements that declare a static {@code object}.
   *
   * @param once whether only the first call sets its members
   */
  public Optional<String> shared(CXType type, String name, boolean once) {
    return construction(type, name)
        .map(
            made -> {
              boolean fake = !made.type().equals(CppNames.unqualified(type));
              String members = assignments(type, "object.", name);
              return (isScope(type) || classes.isDestructible(type, fake)
                      ? "static %s object%s; "
                      : "static %1$s &object = *new %1$s%2$s; ")
                  .formatted(made.type(), made.initialiser())
                  .concat(
                      once && !members.isEmpty()
                          ? "static bool set; if (!set) { set = true; %s}".formatted(members)
                          : members)
                  .strip();
            });
  }

  /** Statements that declare {@code object} as a pointer to a new object. */
  Optional<String> allocated(CXType type, String name) {
    return construction(type, name)
        .map(
            made ->
                "%1$s *object = new %1$s%2$s; %3$s"
                    .formatted(made.type(), made.initialiser(), assignments(type, "object->", name))
                    .strip());
  }

  /** An object of the class, or of its fake if only a derived class can build one. */
  private Optional<Construction> construction(CXType type, String name) {
    return direct(type, name)
        .or(
            () ->
                arguments(type, name, true)
                    .filter(_ -> classes.own(type, CXCursor_CXXFinalAttr).isEmpty())
                    .filter(_ -> classes.isDestructible(type, true) && plan.canFake(type))
                    .map(
                        arguments -> {
                          String fake = plan.fake(type);
                          values.needs().add(fake);
                          return new Construction(fake, arguments);
                        }));
  }

  /** An object of exactly this class. */
  public Optional<Construction> direct(CXType type, String name) {
    return CppClasses.isAbstract(type)
        ? Optional.empty()
        : arguments(type, name, false).map(it -> new Construction(CppNames.unqualified(type), it));
  }

  private boolean isScope(CXType type) {
    return CppNames.unqualified(type).equals(scope);
  }

  /** The constructors that a stub may call, except those that need an object of the class. */
  public List<AstNode> constructors(CXType type, boolean derived) {
    String own = CppNames.unqualified(type);
    return classes.constructors(type).stream()
        .filter(CppClasses::isAvailable)
        .filter(each -> isScope(type) || CppClasses.isCallable(each, derived))
        .filter(each -> !CppClasses.copiesOrMoves(each.cursor()))
        .filter(
            each ->
                parameters(each).stream()
                    .noneMatch(it -> CppNames.unqualified(CppTypes.referred(it)).equals(own)))
        .sorted(Comparator.comparingInt(this::required))
        .toList();
  }

  public static List<CXType> parameters(AstNode constructor) {
    return CppTypes.parameters(constructor.cursor());
  }

  /** The number of parameters without a default value. */
  int required(AstNode function) {
    return (int)
        CppDeclarations.parameters(function.written()).stream()
            .takeWhile(each -> !file.hasInitialiser(each))
            .count();
  }

  /** The arguments of a constructor: the one that takes most planned values, or the shortest. */
  public Optional<List<String>> arguments(CXType type, String name, boolean derived) {
    if (classes.constructors(type).isEmpty()) {
      return Optional.of(List.of());
    }
    String own = CppNames.unqualified(type);
    if (!building.add(own)) {
      return Optional.empty();
    }
    List<AstNode> candidates = constructors(type, derived);
    Optional<List<String>> found =
        candidates.stream()
            .filter(each -> values.source().isPresent() && takesValues(type, each))
            .max(Comparator.comparingInt(each -> parameters(each).size()))
            .flatMap(each -> arguments(type, each, parameters(each).size(), name));
    for (AstNode each : candidates) {
      found = found.or(() -> arguments(type, each, required(each), name));
    }
    building.remove(own);
    return found;
  }

  private boolean takesValues(CXType type, AstNode constructor) {
    return classes.showsState(type, file.usedFields())
        && parameters(constructor).stream()
            .map(CppTypes::referred)
            .allMatch(
                it ->
                    file.types().number(CppTypes.target(it)).isPresent()
                        || CppTypes.text(it).isPresent());
  }

  private Optional<List<String>> arguments(
      CXType type, AstNode constructor, int count, String name) {
    List<String> all = new ArrayList<>();
    List<CXType> types = parameters(constructor).subList(0, count);
    while (all.size() < count) {
      int index = all.size();
      String own = joined(name, CppNames.parameterName(constructor.cursor(), index));
      List<String> next =
          index + 1 < count
              ? values.buffer(types.get(index), types.get(index + 1), own)
              : List.of();
      if (!all.addAll(
          next.isEmpty() ? argument(type, types.get(index), own).stream().toList() : next)) {
        return Optional.empty();
      }
    }
    return Optional.of(all);
  }

  /**
   * Statements that may return the result of a static factory, such as {@code Status::NotFound}.
   */
  private String factories(CXType type, String name) {
    String own = CppNames.unqualified(type);
    List<AstNode> factories =
        classes.visible(type, CXCursor_CXXMethod).stream()
            .filter(
                each ->
                    clang_CXXMethod_isStatic(each.cursor()) != 0 && each.definition().isPresent())
            .filter(each -> CppNames.of(CppTypes.result(each.cursor())).equals(own))
            .limit(MOST_FACTORIES)
            .toList();
    boolean onlyDefault =
        constructors(type, false).stream().allMatch(each -> parameters(each).isEmpty());
    // A factory may itself call the stubs of its class.
    if (factories.isEmpty() || !onlyDefault || isScope(type) || values.source().isEmpty()) {
      return "";
    }
    String kind = values.source().orElseThrow().number(joined(name, "factory"));
    StubInstances zeros = values.zeros().objects();
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < factories.size(); i++) {
      AstNode factory = factories.get(i);
      String test = "if (%s == %d) ".formatted(kind, i + 1);
      zeros
          .arguments(type, factory, required(factory), name)
          .map(
              all ->
                  "return %s::%s(%s); ".formatted(own, factory.spelling(), String.join(", ", all)))
          .ifPresent(call -> out.append(test).append(call));
    }
    return out.toString();
  }

  /** A temporary will do for a constant reference unless the class can keep it. */
  public Optional<String> argument(CXType owner, CXType type, String name) {
    CXType target = CppTypes.referred(type);
    boolean kept =
        classes
            .inHierarchy(owner, CXCursor_FieldDecl)
            .map(each -> each.canonicalType())
            .anyMatch(
                it ->
                    (CppTypes.isReference(it) || it.kind() == CXType_Pointer)
                        && CppNames.unqualified(CppTypes.target(it))
                            .equals(CppNames.unqualified(target)));
    boolean temporary =
        type.kind() == CXType_RValueReference || (CTypeReader.constant(target) && !kept);
    if (CppNames.unqualified(type).equals("const char *")) {
      return Optional.of("static_cast<const char *>(\"\")");
    }
    return (temporary ? values.expression(target, name) : Optional.<String>empty())
        .or(() -> values.expression(type, name));
  }

  /**
   * The statements that set what the file reads of an object, through public members and setters.
   *
   * @param object its expression with a dot or an arrow
   */
  public String assignments(CXType type, String object, String name) {
    StringBuilder out = new StringBuilder();
    for (AstNode field : classes.visible(type, CXCursor_FieldDecl)) {
      CXType own = field.canonicalType();
      if (file.seen().uses(field) && !pointsTo(own, type)) {
        out.append(
            values.assignment(own, object + field.spelling(), joined(name, field.spelling())));
      }
    }
    for (InnerMember each : InnerMember.of(type, classes)) {
      CXType own = each.field().canonicalType();
      if (file.seen().uses(each.field()) && file.types().read(own).isPresent()) {
        out.append(
            values.assignment(own, object + each.path(), joined(name, each.field().spelling())));
      }
    }
    for (AstNode method : classes.methods(type)) {
      Matcher setter = SETTER.matcher(method.spelling());
      List<CXType> parameters = parameters(method);
      if (setter.matches()
          && values.source().isPresent()
          && file.seen().callsGetter(setter.group(1))
          && method.definition().isPresent()
          && parameters.size() == 1
          && file.types().number(parameters.getFirst()).isPresent()) {
        values
            .expression(parameters.getFirst(), joined(name, setter.group(1)))
            .ifPresent(it -> out.append("%s%s(%s); ".formatted(object, method.spelling(), it)));
      }
    }
    return out.toString();
  }

  /** Whether a member links an object to others of its class. */
  static boolean pointsTo(CXType member, CXType owner) {
    CXType target =
        CppTypes.isOwner(member) ? CppTypes.argument(member, 0) : CppTypes.target(member);
    return CppNames.unqualified(target).equals(CppNames.unqualified(owner));
  }

  private static String joined(String outer, String inner) {
    return outer.equals(StubResults.RESULT) ? inner : outer + "_" + inner;
  }
}
