package org.farkas.frontend.clang.cpp.stubs;

import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isVirtual;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getArgument;
import static org.bytedeco.llvm.global.clang.clang_getCursorType;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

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
import org.farkas.base.ContentHash;
import org.farkas.base.Resources;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppDeclarations;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.MethodRoles;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.farkas.frontend.clang.cpp.declared.Registration;
import org.farkas.source.CType;
import org.farkas.source.CppStub;
import org.farkas.source.FunctionInfo;
import org.farkas.source.cpp.CppDoubles;
import org.farkas.source.cpp.CppMock;
import org.jspecify.annotations.NullMarked;

/**
 * Makes the {@link CppStub stubs} of a file: for functions without a body, for the pure virtual
 * methods of fakes, and for callbacks. All are inline, so the program gets only those that it uses.
 */
@NullMarked
public final class StubPlan {
  private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_]\\w*");
  private static final int HASH_DIGITS = 6;

  private final StubContext file;
  private final PlainTypes types;
  private final CppClasses classes;
  private final ReceivedCallbacks received;
  private final Map<String, Integer> mentions = new HashMap<>();
  private final Map<String, Set<String>> namesakes = new HashMap<>();
  private final Set<String> names = new HashSet<>();
  private final Map<String, String> fakes = new HashMap<>();
  private final Map<String, CppStub> callbacks = new HashMap<>();
  private final Set<String> unfinishedCallbacks = new HashSet<>();
  private final Map<String, String> declarations = new LinkedHashMap<>();
  private final Map<String, CppMock> mocks = new HashMap<>();
  private final Map<String, List<Variant>> stubs = new LinkedHashMap<>();

  /**
   * One definition of a stub.
   *
   * @param ofC the stub of C that it calls
   * @param needs the declarations that it names
   */
  public record Variant(CppStub stub, FunctionInfo ofC, Set<String> needs) {}

  public StubPlan(StubContext file, List<Registration> registrations) {
    this.received = new ReceivedCallbacks(this, registrations);
    this.file = file;
    this.types = file.types();
    this.classes = file.classes();
    IDENTIFIER
        .matcher(file.text())
        .results()
        .forEach(each -> mentions.merge(each.group(), 1, Integer::sum));
  }

  public StubContext context() {
    return file;
  }

  public ReceivedCallbacks received() {
    return received;
  }

  /** By symbol, the variants of each stub. The first one that compiles is used. */
  public Map<String, List<Variant>> variants() {
    return stubs;
  }

  /** Of fakes, callbacks and other types that stubs need, by name. */
  public Map<String, String> declarations() {
    return declarations;
  }

  /** By the names of the fakes that they can replace. */
  public Map<String, CppMock> mocks() {
    return mocks;
  }

  /** Whether anything but its declaration may name it. */
  public boolean isMentioned(AstNode declaration) {
    return mentions.getOrDefault(declaration.spelling(), 2) > 1 || file.linked().needs(declaration);
  }

  /** Adds the functions that the file declares, and that no file of the program defines. */
  public void declare(TranslationUnit unit, CppDeclarations own) {
    for (AstNode each : own.classes()) {
      namesakes
          .computeIfAbsent(each.spelling(), _ -> new HashSet<>())
          .add(CppNames.qualified(each.cursor()));
    }
    List<AstNode> functions = new ArrayList<>(own.undefined());
    functions.addAll(MissingFunctions.specialisations(unit));
    functions.addAll(file.seen().missing().ofLibraries(classes));
    functions.stream().filter(each -> !file.linked().defines(each)).forEach(this::declared);
  }

  /** Adds one of them. The C library keeps its own. */
  void declared(AstNode function) {
    CXCursor cursor = function.cursor();
    String symbol = CppDeclarations.symbol(function);
    boolean library = !symbol.isEmpty() && CppDeclarations.isOfCLibrary(symbol);
    StubShape shape = StubShape.of(CppNames.qualified(cursor), function);
    boolean implicit =
        clang_CXXMethod_isVirtual(cursor) != 0
            || shape.isFactory()
            || new MethodRoles(classes).memberOfSetter(function).isPresent();
    if (!library
        && !function.spelling().matches("main|operator (new|delete).*")
        && (isMentioned(function) || implicit)) {
      add(shape, "");
    }
  }

  /** Whether the types of its pure virtual methods are known. */
  boolean canFake(CXType type) {
    return classes.pureMethods(type).stream()
        .noneMatch(each -> CppTypes.isDependent(each.canonicalType()));
  }

  /**
   * The name of a derived class with public constructors, which implements the pure virtual methods
   * with stubs. It does not depend on which other fakes there are.
   */
  public String fake(CXType type) {
    return fake(type, false);
  }

  /** The same, and the class may also override the {@link MethodRoles#hooks}. */
  public String fake(CXType type, boolean withHooks) {
    String base = CppNames.unqualified(type);
    String key = base + " " + withHooks;
    String known = fakes.get(key);
    if (known != null) {
      return known;
    }
    String simple = Cursors.name(clang_getTypeDeclaration(type));
    boolean unique = namesakes.getOrDefault(simple, Set.of()).equals(Set.of(base));
    String stem = unique ? simple : simple + suffix(base);
    String name =
        fresh((withHooks ? "Stubbed" : CppClasses.isAbstract(type) ? "Fake" : "Testable") + stem);
    fakes.put(key, name);
    FakeText text = new FakeText(base, !classes.constructors(type).isEmpty());
    List<AstNode> methods = new ArrayList<>(classes.pureMethods(type));
    if (withHooks) {
      methods.addAll(new MethodRoles(classes).hooks(type));
    }
    for (AstNode method : methods) {
      CppStub stub = add(StubShape.of(name + "::" + method.spelling(), method), name);
      text.add(stub, StubShape.of(method.spelling(), method));
    }
    declarations.put(name, text.fake(name));
    text.mock(fresh((withHooks ? "MockStubbed" : "Mock") + stem))
        .filter(_ -> methods.stream().noneMatch(received::concerns))
        .ifPresent(mock -> mocks.put(name, mock));
    return name;
  }

  /** The template of a smart pointer; the source may not include the standard one. */
  public String uniquePointer() {
    if (mentions.containsKey("default_delete")) {
      return "std::unique_ptr";
    }
    declarations.put(CppDoubles.ALWAYS, Resources.text(StubPlan.class, "owner.cpp"));
    return "farkas_owner";
  }

  /** The function that stands for all callbacks of a type. */
  public CppStub callback(CXType type) {
    String key = CppNames.of(type);
    CppStub stub = callbacks.get(key);
    if (stub == null) {
      String name = fresh(CppStub.CALLBACK + suffix(key));
      declarations.put(name, "");
      unfinishedCallbacks.add(key);
      stub = add(new StubShape(name, type, Optional.empty()), name);
      unfinishedCallbacks.remove(key);
      callbacks.put(key, stub);
    }
    return stub;
  }

  /** Whether the result of this callback is being planned, and so cannot have it as a part. */
  boolean isPlanning(CXType callback) {
    return unfinishedCallbacks.contains(CppNames.of(callback));
  }

  /** Tells the fakes and callbacks of different types apart, whichever is planned first. */
  private static String suffix(String type) {
    return "_" + new ContentHash().add(type).toString().substring(0, HASH_DIGITS);
  }

  /** An identifier that the file does not use. */
  public String fresh(String stem) {
    String name = stem;
    for (int number = 2; mentions.containsKey(name); number++) {
      name = stem + number;
    }
    mentions.put(name, 1);
    return name;
  }

  private CppStub add(StubShape shape, String owner) {
    String stem = CppNames.identifier(shape.name());
    String name = stem;
    for (int number = 2; !names.add(name); number++) {
      name = stem + "_" + number;
    }
    StubResults results = new StubResults(this, shape);
    List<StubResults.Outcome> outcomes = new ArrayList<>(List.of(results.simple()));
    Set<String> completed = Set.of();
    if (shape.neverReturns(file.text())) {
      StubResults.Outcome simple = outcomes.removeFirst();
      // In a suite, farkas_exit always exits with 1, so that an unexpected call fails its test.
      String ending = StubResults.SKIPPED + "farkas_exit(1);";
      outcomes.add(
          new StubResults.Outcome(simple.type(), simple.spelling(), ending, simple.complete()));
    } else {
      outcomes.addFirst(results.withObjects(name));
      completed = IncompleteClasses.define(shape, classes, declarations);
    }
    List<Variant> variants = variants(name, shape, owner, outcomes, completed);
    stubs.put(variants.getFirst().stub().symbol(), variants);
    return variants.getFirst().stub();
  }

  private List<Variant> variants(
      String name,
      StubShape shape,
      String owner,
      List<StubResults.Outcome> outcomes,
      Set<String> completed) {
    List<CXType> declared = shape.parameters();
    List<CppStub.Passed> passed = new ArrayList<>();
    List<CppStub.Part> parts = new ArrayList<>();
    List<FunctionInfo.Parameter> parameters = new ArrayList<>();
    RealEffects real = new RealEffects(file);
    boolean throwing = file.caught().isPresent() && !shape.isNoexcept();
    boolean incomplete =
        shape.isVariadic()
            || throwing
            || (file.seen().seesUnwinding() && !shape.isNoexcept() && !shape.isOfC())
            || (owner.isEmpty() && real.changesObject(shape))
            || shape.declaration().filter(MissingFunctions::isOfLibrary).isPresent();
    for (int i = 0; i < declared.size(); i++) {
      if (pass(shape, i, passed, parameters)) {
        parts.addAll(StubArguments.pointedTo(passed.getLast()));
      } else {
        incomplete |= !real.isInert(declared.get(i));
        parts.addAll(new StubArguments(types, classes).parts(declared.get(i), i));
      }
    }
    // What noexcept(…) evaluates to is unknown, so the stub must not throw.
    boolean throwsCaught =
        throwing && shape.conditionalExceptions().filter(it -> !it.contains("(false)")).isEmpty();
    ReceivedCallbacks.Prologue prologue = received.prologue(shape);
    Map<CppStub, Variant> variants = new LinkedHashMap<>();
    for (StubResults.Outcome outcome : outcomes) {
      CppStub stub =
          new CppStub(
              name,
              shape.declaration().map(each -> CppNames.signature(each.cursor())).orElse("callback"),
              owner,
              shape.definition(
                      owner.isEmpty()
                          && shape.declaration().filter(file.linked()::needs).isPresent())
                  + outcome.initialisers(),
              declared.size(),
              passed,
              parts,
              outcome.spelling(),
              prologue.statements() + outcome.ending(),
              throwsCaught ? file.caught().orElseThrow() : List.of(),
              incomplete || !outcome.complete() || real.guessesMembers(shape));
      CType.Function type =
          new CType.Function(
              outcome.type(), passed.stream().map(CppStub.Passed::type).toList(), false, true);
      Set<String> needs = new HashSet<>(completed);
      needs.addAll(outcome.needs());
      needs.addAll(prologue.needs());
      shape
          .declaration()
          .filter(each -> owner.isEmpty() && clang_CXXMethod_isVirtual(each.cursor()) != 0)
          .ifPresent(_ -> needs.add(CppDoubles.VIRTUAL));
      variants.putIfAbsent(
          stub, new Variant(stub, StubText.ofC(stub.symbol(), type, parameters), needs));
    }
    return List.copyOf(variants.values());
  }

  static boolean isResult(CType type) {
    return !(type instanceof CType.Array);
  }

  /** Hands a parameter on to the stub of C, if it is a number, or points to something plain. */
  private boolean pass(
      StubShape shape, int index, List<CppStub.Passed> passed, List<FunctionInfo.Parameter> named) {
    CXType type = shape.parameters().get(index);
    CXType referred = CppTypes.referred(type);
    boolean written = CppTypes.isReference(type) && !CTypeReader.constant(referred);
    Optional<CType> plain =
        types
            .read(referred)
            .filter(each -> isResult(each) && (written || !(each instanceof CType.Record)));
    if (plain.isEmpty() || StubShape.isArgumentList(type)) {
      return false;
    }
    CType own = written ? types.pointerTo(referred) : plain.get();
    CType declared =
        written
            ? new CType.Array(plain.get(), 1)
            : shape
                .declaration()
                .map(each -> clang_getCursorType(clang_Cursor_getArgument(each.cursor(), index)))
                .flatMap(types::read)
                .filter(CType.Array.class::isInstance)
                .orElse(own);
    if (declared instanceof CType.Array array && own instanceof CType.Pointer pointer) {
      own = pointer.to(pointer.pointee(), array.count());
    }
    passed.add(new CppStub.Passed(index, written, own));
    named.add(new FunctionInfo.Parameter(shape.parameterName(index), declared));
    return true;
  }
}
