package org.farkas.frontend.clang.cpp.stubs;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXBaseSpecifier;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_RValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_CXXConstructor_isCopyConstructor;
import static org.bytedeco.llvm.global.clang.clang_CXXConstructor_isMoveConstructor;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.EigenTypes;
import org.jspecify.annotations.NullMarked;

/**
 * What the stub of one constructor does to the bases and members. Each takes the argument of its
 * name or its class, else its default value or zeros. Tests plan the members that they cannot set.
 */
@NullMarked
final class StubConstructor {
  private static final Pattern DECORATION =
      Pattern.compile("^_*((m|p|its|the|in|new)(_|(?=[A-Z])))*|_");

  private final StubContext file;
  private final StubShape shape;
  private final CXType owner;
  private final StubValues zeros;
  private final Set<String> fromArguments = new HashSet<>();

  StubConstructor(StubPlan plan, StubShape shape) {
    this.file = plan.context();
    this.shape = shape;
    this.owner = shape.owner().orElseThrow();
    this.zeros = new StubValues(plan, shape.owner(), Optional.empty());
  }

  /** The fakes that the initialisers name. */
  Set<String> needs() {
    return zeros.needs();
  }

  /** The list that sets members to zero, or to the argument that a reference can bind. */
  String simpleInitialisers() {
    List<String> parameters = shape.parameters().stream().map(CppNames::of).toList();
    List<String> members = new ArrayList<>();
    for (AstNode field : fields()) {
      CXType type = field.canonicalType();
      int source = CppTypes.isReference(type) ? parameters.indexOf(CppNames.of(type)) : -1;
      if (type.kind() != CXType_Record || file.types().read(type).isPresent()) {
        members.add("%s(%s)".formatted(field.spelling(), source < 0 ? "" : "a" + source));
      }
    }
    return list(members);
  }

  /** The list for all bases and members. */
  String initialisers() {
    List<String> all = new ArrayList<>();
    for (AstNode each : file.classes().own(owner, CXCursor_CXXBaseSpecifier)) {
      CXType base = each.canonicalType();
      all.add("%s(%s)".formatted(CppNames.unqualified(base), arguments(base, true)));
    }
    boolean union = clang_getTypeDeclaration(owner).kind() == CXCursor_UnionDecl;
    for (AstNode field : fields().stream().limit(union ? 1 : Long.MAX_VALUE).toList()) {
      CXType type = field.canonicalType();
      Optional<String> given = copied(field).or(() -> argument(type, field.spelling()));
      given.ifPresent(_ -> fromArguments.add(field.spelling()));
      given
          .or(() -> file.hasInitialiser(field) ? Optional.empty() : Optional.of(fallback(type)))
          .ifPresent(value -> all.add("%s(%s)".formatted(field.spelling(), value)));
    }
    return list(all);
  }

  /** The statements that follow the {@link #initialisers}. */
  String assignments(StubValues values, PlannedValues planned) {
    values.preferNull();
    StringBuilder always = new StringBuilder();
    StringBuilder replacing = new StringBuilder();
    for (AstNode field : fields()) {
      String name = field.spelling();
      CXType type = field.canonicalType();
      if (!CppNames.isPublic(field.cursor())
          && file.seen().uses(field)
          && !fromArguments.contains(name)
          && !isCopy()
          && !StubInstances.pointsTo(type, owner)) {
        (file.hasInitialiser(field) ? replacing : always)
            .append(values.assignment(type, "this->" + name, name));
      }
    }
    return replacing.isEmpty()
        ? always.toString()
        : "%sif (%s) { %s} ".formatted(always, planned.flag("replaces_defaults"), replacing);
  }

  private List<AstNode> fields() {
    return file.classes().own(owner, CXCursor_FieldDecl).stream()
        .filter(each -> each.spelling().matches("\\w+"))
        .toList();
  }

  private static String list(List<String> initialisers) {
    return initialisers.isEmpty() ? "" : " : " + String.join(", ", initialisers);
  }

  private boolean isCopy() {
    return shape.parameters().size() == 1
        && CppTypes.isReference(shape.parameters().getFirst())
        && same(CppTypes.referred(shape.parameters().getFirst()), owner);
  }

  /** A copy shares raw pointers only if the file has no destructor that may delete them. */
  private Optional<String> copied(AstNode field) {
    CXType type = field.canonicalType();
    boolean value =
        CppTypes.isReference(type)
            || (type.kind() == CXType_Pointer
                && file.classes().own(owner, CXCursor_Destructor).stream()
                    .allMatch(it -> it.definition().isEmpty()))
            || CppTypes.text(type).isPresent()
            || CppTypes.template(type).equals("std::shared_ptr")
            || file.types()
                .read(type)
                .filter(it -> StubPlan.isResult(it) && !it.containsPointer())
                .isPresent();
    return Optional.of("a0." + field.spelling()).filter(_ -> isCopy() && value);
  }

  private String fallback(CXType type) {
    if (CppTypes.isReference(type)) {
      return zeros.expression(type, "").orElseGet(() -> blank(type));
    }
    return type.kind() == CXType_Record
        ? EigenTypes.zero(type).orElseGet(() -> arguments(type, false))
        : "";
  }

  /** A reference to an object that no stub can construct, such as a singleton, gets zeros. */
  private static String blank(CXType reference) {
    CXType target = CppTypes.referred(reference);
    return "*[] { alignas(64) static char zeros[%d]; return reinterpret_cast<%s *>(zeros); }()"
        .formatted(Math.max(1, clang_Type_getSizeOf(target)), CppNames.unqualified(target));
  }

  /** For the constructor of a base or member; a base gets as many own arguments as fit. */
  private String arguments(CXType type, boolean base) {
    StubInstances objects = zeros.objects();
    List<AstNode> candidates = new ArrayList<>(objects.constructors(type, base));
    if (!file.classes().isUsers(type)) {
      candidates.removeIf(_ -> !base);
    }
    if (base) {
      candidates.sort(Comparator.comparingLong(each -> -given(each).count()));
    }
    for (AstNode constructor : candidates) {
      List<CXType> parameters = StubInstances.parameters(constructor);
      List<String> values = new ArrayList<>();
      for (int i = 0; i == values.size() && i < parameters.size(); i++) {
        CXType parameter = parameters.get(i);
        boolean required = i < objects.required(constructor);
        parameter(parameter, CppNames.parameterName(constructor.cursor(), i))
            .or(() -> required ? objects.argument(type, parameter, "") : Optional.empty())
            .ifPresent(values::add);
      }
      if (values.size() >= objects.required(constructor)) {
        return String.join(", ", values);
      }
    }
    return "";
  }

  private Stream<String> given(AstNode constructor) {
    List<CXType> parameters = StubInstances.parameters(constructor);
    return IntStream.range(0, parameters.size())
        .mapToObj(
            i -> parameter(parameters.get(i), CppNames.parameterName(constructor.cursor(), i)))
        .flatMap(Optional::stream);
  }

  /** An own argument for a parameter of another constructor. */
  private Optional<String> parameter(CXType type, String name) {
    CXType target = CppTypes.referred(type);
    return argument(type, name)
        .or(() -> CTypeReader.constant(target) ? argument(target, name) : Optional.empty());
  }

  /** The own argument with this name, or the only one of this type if that is no number. */
  private Optional<String> argument(CXType type, String name) {
    List<Integer> fitting =
        IntStream.range(0, shape.parameters().size())
            .filter(i -> converted(i, type).isPresent())
            .boxed()
            .toList();
    boolean distinctive =
        fitting.size() == 1
            && (CppTypes.isReference(type)
                || CppTypes.isOwner(type)
                || file.classes().isUsers(CppTypes.target(type))
                || (type.kind() == CXType_Enum
                    && same(type, CppTypes.referred(shape.parameters().get(fitting.getFirst())))));
    return fitting.stream()
        .filter(i -> distinctive || bare(shape.parameterName(i)).equals(bare(name)))
        .findFirst()
        .flatMap(i -> converted(i, type));
  }

  private static String bare(String name) {
    return DECORATION.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
  }

  /** An own argument as a value of a type, if it can be one. */
  private Optional<String> converted(int index, CXType type) {
    CXType parameter = shape.parameters().get(index);
    CXType given = CppTypes.referred(parameter);
    String name = "a" + index;
    if (CppTypes.isReference(type) || type.kind() == CXType_Pointer) {
      CXType target = CppTypes.target(type);
      CXType offered = CppTypes.target(parameter);
      boolean pointer = parameter.kind() == CXType_Pointer;
      boolean fits =
          (pointer ? type.kind() == CXType_Pointer : parameter.kind() == CXType_LValueReference)
              && type.kind() != CXType_RValueReference
              && file.classes().publicHierarchy(offered).stream().anyMatch(it -> same(it, target))
              && (CTypeReader.constant(target) || !CTypeReader.constant(offered));
      return Optional.of(type.kind() == CXType_Pointer && !pointer ? "&" + name : name)
          .filter(_ -> fits);
    }
    if (same(given, type) && type.kind() != CXType_ConstantArray) {
      return isCopyable(type)
          ? Optional.of(name)
          : Optional.of("static_cast<%s &&>(%s)".formatted(CppNames.unqualified(type), name))
              .filter(_ -> parameter.kind() != CXType_LValueReference);
    }
    if (file.types().number(given).isPresent() && file.types().number(type).isPresent()) {
      return Optional.of("static_cast<%s>(%s)".formatted(CppNames.unqualified(type), name))
          .filter(_ -> type.kind() != CXType_Enum);
    }
    return Optional.of("%1$s ? %1$s : \"\"".formatted(name))
        .filter(_ -> CppTypes.text(type).isPresent())
        .filter(_ -> CppNames.unqualified(given).equals("const char *"));
  }

  private boolean isCopyable(CXType type) {
    List<AstNode> constructors = file.classes().own(type, CXCursor_Constructor);
    Optional<AstNode> copy =
        constructors.stream()
            .filter(each -> clang_CXXConstructor_isCopyConstructor(each.cursor()) != 0)
            .findFirst();
    return !CppNames.of(type).contains("unique_ptr<")
        && copy.map(CppClasses::isAvailable)
            .orElse(
                constructors.stream()
                    .allMatch(each -> clang_CXXConstructor_isMoveConstructor(each.cursor()) == 0));
  }

  private static boolean same(CXType one, CXType other) {
    return CppNames.unqualified(one).equals(CppNames.unqualified(other));
  }
}
