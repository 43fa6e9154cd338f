package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isBitField;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_isCursorDefinition;
import static org.bytedeco.llvm.global.clang.clang_isExpression;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppDeclarations;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.MemberUses;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.farkas.source.CType;
import org.farkas.source.CppEntry;
import org.jspecify.annotations.NullMarked;

/** Collects the {@link CppEntry.Observers} of a file. */
@NullMarked
public final class ObserverPlan {
  private static final int MOST_DEPTH = 2;
  private static final int MOST_ENUMERATORS = 4;
  private static final int MOST_VARIABLES = 16;
  private static final Pattern QUERY = Pattern.compile("(?i)(get|is|has)\\w*");

  /** Iterators, copies, and figures that depend on the library's version. */
  private static final Pattern NO_STATE =
      Pattern.compile("operator\\W.*|c?r?(begin|end)|(?i:clone|copy|.*hash.*)|max_size|capacity");

  /** Callees whose results change between runs, or that may read beyond a test's buffer. */
  private static final Pattern UNRELIABLE =
      Pattern.compile(
          ObjectState.UNSTABLE
              + "|capacity|mem(cpy|cmp|chr|move)|strn?(len|cmp|cpy|chr)|"
              + Pattern.quote(MemberUses.BUFFER_ACCESS));

  private final CppDeclarations declarations;
  private final PlainTypes types;
  private final CppClasses classes;
  private final MemberUses uses;
  private final Map<String, Integer> depths = new HashMap<>();
  private final Map<String, List<CppEntry.Observer>> members = new LinkedHashMap<>();
  private final Map<String, CType.Enumeration> enumerations = new HashMap<>();
  private final Map<String, List<CppEntry.DataMember>> state = new LinkedHashMap<>();
  private final Set<String> zeroed = new HashSet<>();
  private final Optional<ObjectState> objectState;
  private final CppEntry.Observers observers;

  /**
   * Starts with the file's variables.
   *
   * @param withPrivate whether tests compare private members
   */
  public ObserverPlan(
      CppDeclarations declarations,
      PlainTypes types,
      CppClasses classes,
      MemberUses uses,
      boolean withPrivate) {
    this.objectState =
        withPrivate ? Optional.of(new ObjectState(types, classes, uses)) : Optional.empty();
    this.declarations = declarations;
    this.types = types;
    this.classes = classes;
    this.uses = uses;
    List<AstNode> variables =
        declarations.variables().stream().filter(this::isObject).limit(MOST_VARIABLES).toList();
    variables.forEach(each -> add(each.canonicalType()));
    this.observers =
        new CppEntry.Observers(
            members,
            state,
            enumerations,
            variables.stream().map(each -> "::" + CppNames.qualified(each.cursor())).toList(),
            types.withInitialisers(),
            zeroed,
            uses.discarded());
  }

  public CppEntry.Observers all() {
    return observers;
  }

  /** Whether it is a public variable of a class, which is no input. */
  private boolean isObject(AstNode variable) {
    CXCursor cursor = variable.cursor();
    return variable.canonicalTypeKind() == CXType_Record
        && clang_isCursorDefinition(cursor) != 0
        && !CppDeclarations.templated(variable)
        && CppNames.isPublic(cursor)
        && !CTypeReader.constant(variable.type())
        && types.read(variable.type()).isEmpty();
  }

  /** What the tests of a function can observe. The file's observers grow until it is read. */
  CppEntry.Effects effects(CXType result, boolean constant, MemberUses.Uses own) {
    add(CppTypes.target(result));
    return new CppEntry.Effects(
        result.kind() != CXType_Void,
        CppNames.of(result),
        constant,
        own.assigned(),
        own.callees(),
        observers);
  }

  /** Adds the type of a value that a test has, and the types of its parts. */
  public void add(CXType type) {
    add(type, 0);
  }

  private void add(CXType type, int depth) {
    if (type.kind() == CXType_ConstantArray) {
      add(clang_getArrayElementType(type), depth);
    } else if (type.kind() == CXType_Enum) {
      if (types.number(type).orElse(null) instanceof CType.Enumeration enumeration) {
        enumerations.put(enumeration.spelling(), enumeration);
      }
    } else if (type.kind() == CXType_Record) {
      String name = CppNames.unqualified(type);
      if (depth < depths.getOrDefault(name, MOST_DEPTH + 1)) {
        depths.put(name, depth);
        addParts(type, name, depth);
      }
    }
  }

  private void addParts(CXType type, String name, int depth) {
    if (!classes.isUsers(type)) {
      CppTypes.arguments(type).forEach(each -> add(each, depth));
    } else if (clang_getTypeDeclaration(type).kind() != CXCursor_UnionDecl) {
      members.put(name, observersOf(type, depth));
      if (classes.own(type, CXCursor_Constructor).isEmpty() && !name.contains("<")) {
        classes.own(type, CXCursor_FieldDecl).stream()
            .filter(this::startsAsZero)
            .forEach(it -> zeroed.add(name + "::" + it.spelling()));
      }
      if (depth == 0 && objectState.isPresent()) {
        List<ObjectState.Found> found = objectState.get().of(type);
        state.put(name, found.stream().map(ObjectState.Found::member).toList());
        found.stream().filter(each -> each.member().hidden()).forEach(each -> add(each.type(), 1));
      }
    }
  }

  private boolean startsAsZero(AstNode field) {
    CXType type = field.canonicalType();
    boolean array = CppNames.unqualified(type).startsWith("std::array<");
    // The length of an array is an expression too, but a number.
    return types.number(array ? CppTypes.arguments(type).getFirst() : type).isPresent()
        && field.written().children().stream()
            .filter(it -> clang_isExpression(it.kind()) != 0)
            .allMatch(it -> array && types.number(it.canonicalType()).isPresent());
  }

  private List<CppEntry.Observer> observersOf(CXType type, int depth) {
    List<CppEntry.Observer> found = new ArrayList<>();
    Set<String> names = new HashSet<>(Set.of(""));
    for (AstNode field : classes.visible(type, CXCursor_FieldDecl)) {
      if (clang_Cursor_isBitField(field.cursor()) == 0 && names.add(field.spelling())) {
        found.add(new CppEntry.Observer(field.spelling(), true, Set.of(field.spelling())));
        add(CppTypes.referred(field.canonicalType()), depth + 1);
      }
    }
    for (AstNode method : classes.methods(type)) {
      CXType result = CppTypes.referred(CppTypes.result(method.cursor()));
      List<String> arguments = arguments(method);
      if (!arguments.isEmpty()
          && isObserver(method)
          && result.kind() != CXType_Void
          && !CppNames.unqualified(result).equals(CppNames.unqualified(type))
          && names.add(method.spelling())) {
        Set<String> reads = uses.of(method.spelling()).used();
        for (String argument : arguments) {
          found.add(
              new CppEntry.Observer(
                  "%s(%s)".formatted(method.spelling(), argument),
                  CppClasses.isConst(method),
                  reads));
        }
        add(result, depth + 1);
      }
    }
    return found;
  }

  /** The argument lists to call a method with: none, the first indices, or some enumerators. */
  private List<String> arguments(AstNode method) {
    List<CXType> parameters = CppTypes.parameters(method.cursor());
    if (parameters.size() != 1 || declarations.overloaded(method.cursor())) {
      return parameters.isEmpty() ? List.of("") : List.of();
    }
    return switch (types.number(parameters.getFirst()).orElse(null)) {
      case CType.Int it when it.kind() != CType.IntKind.BOOL -> List.of("0", "1");
      case CType.Enumeration it ->
          it.constants().stream()
              .limit(MOST_ENUMERATORS)
              .map(each -> it.spelling() + "::" + each.name())
              .toList();
      case null, default -> List.of();
    };
  }

  private boolean isObserver(AstNode method) {
    if (method.definition().isEmpty() || NO_STATE.matcher(method.spelling()).matches()) {
      return false;
    }
    MemberUses.Uses body = uses.of(method.spelling());
    return CppClasses.isGetter(method)
        || (body.callees().stream().noneMatch(UNRELIABLE.asMatchPredicate())
            && (CppClasses.isConst(method)
                || (QUERY.matcher(method.spelling()).matches() && body.written().isEmpty())));
  }
}
