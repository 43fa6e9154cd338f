package org.farkas.emit.stubs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.SourceSpan;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.NativeOutcome;
import org.farkas.emit.request.SuiteCompilers;
import org.farkas.emit.request.SuiteParts;
import org.farkas.emit.syntax.Names;
import org.farkas.emit.syntax.RunTimeLengths;
import org.farkas.exec.library.LibraryResults;
import org.farkas.exec.library.StreamFunctions;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.plan.Check;
import org.farkas.plan.TestPlan;
import org.farkas.plan.TestPlanner;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.stubs.StubSummary;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.StubNames;
import org.farkas.testcase.calls.PreparedInputs;

/** The stubs of a suite: those without source, then those that function pointers point to. */
public final class Stubs {
  /** Characters that names have in assembler code ({@code __asm__("ext.name")}), but not in C. */
  private static final String UNSAYABLE = "[^\\p{L}\\p{N}_$]";

  private static final Pattern IDENTIFIER = Pattern.compile("[\\p{L}_$][\\p{L}\\p{N}\\p{M}_$]*");

  private final Map<String, Stub> byIrName = new LinkedHashMap<>();

  private final EmissionRequest request;
  private final boolean stopTests;
  private final boolean forgetCalls;
  private TestPlanner planner;
  private boolean checksOrder;

  private Stubs(EmissionRequest request) {
    this.request = request;
    this.stopTests = request.tests().stream().anyMatch(test -> test.inputs().stop().stubCall() > 0);
    this.forgetCalls =
        request.tests().stream().anyMatch(test -> CallChecks.forgetsSetUp(request, test));
  }

  /** Whether some test ends in a stub call, so that all stubs count down to it. */
  public boolean stopTests() {
    return stopTests;
  }

  /** Whether some test checks the order of commands. */
  boolean checksOrder() {
    return checksOrder;
  }

  /** Whether a stub notes its calls for those checks. */
  boolean notesOrder(Stub stub) {
    return checksOrder && stub.command() && planner.hasOrder(stub.irName(), stub.summary());
  }

  /** Whether some test forgets the calls of its set-up. */
  boolean forgetCalls() {
    return forgetCalls;
  }

  /** The stubs that a request's tests need. */
  public static Stubs of(EmissionRequest request, Names fileNames) {
    Stubs stubs = new Stubs(request);
    for (String name : request.stubs()) {
      if (request.workarounds().omitted().contains(SuiteParts.stub(name))) {
        continue;
      }
      FunctionInfo function = declared(request.source(), name);
      boolean sayable = IDENTIFIER.matcher(name).matches();
      // The source may have another use for a name that other files bring, or another type.
      boolean imported =
          request.source().imports().functions().contains(name) && !function.fromSystemHeader();
      String own =
          imported
                  || function.takesVariableRows()
                  || RunTimeLengths.in(function.type().result())
                  || !sayable
              ? fileNames.fresh(name.replaceAll(UNSAYABLE, "_") + "_stub")
              : ReplacedFunctions.respelled(function) ? function.spelling() : name;
      stubs.add(request, name, function, false, own, fileNames);
    }
    for (String name : request.compilers().overridden()) {
      stubs.add(
          request,
          name,
          declared(request.source(), name),
          false,
          SuiteCompilers.OVERRIDE + name,
          fileNames);
    }
    int pointerStubs = 0;
    for (EmissionTest test : request.tests()) {
      for (Map.Entry<String, CType.Function> each : pointerStubs(test.inputs()).entrySet()) {
        if (!stubs.byIrName.containsKey(each.getKey())) {
          pointerStubs++;
          String name = fileNames.fresh(pointerName(request, each.getKey()) + pointerStubs);
          FunctionInfo unnamed = unnamed(each.getValue());
          stubs.add(request, each.getKey(), unnamed, true, name, fileNames);
        }
      }
    }
    // A stub that one test counts is a command in all tests of the suite.
    Set<String> commands =
        stubs.all().stream().filter(Stub::command).map(Stub::irName).collect(Collectors.toSet());
    stubs.planner =
        new TestPlanner(
            request.source(),
            new AssertedCalls(false, commands, false, request.assertedCalls().strict()),
            List.of());
    stubs.checksOrder =
        request.assertedCalls().strict()
            && request.tests().stream()
                .anyMatch(
                    it -> stubs.plan(request, it).checks(Check.Order.class).findAny().isPresent());
    return stubs;
  }

  /** The plan of one of the request's tests. */
  public TestPlan plan(EmissionRequest request, EmissionTest test) {
    return planner.plan(
        test.inputs(), new NativeOutcome(test, !CallChecks.forgetsSetUp(request, test)));
  }

  List<String> effectsOf(Stub stub) {
    return EffectText.inStub(stub, request);
  }

  /** All stubs, in the order in which they are defined. */
  public List<Stub> all() {
    return List.copyOf(byIrName.values());
  }

  /** A function's name in the emitted text. */
  public String nameOf(String irName) {
    Stub stub = byIrName.get(irName);
    return stub == null || stub.weak() ? irName : stub.name();
  }

  public Optional<Stub> find(String irName) {
    return Optional.ofNullable(byIrName.get(irName));
  }

  private void add(
      EmissionRequest request,
      String irName,
      FunctionInfo function,
      boolean fileLocal,
      String name,
      Names fileNames) {
    Names names = Names.of(request.source(), request.words());
    List<String> parameters = new ArrayList<>();
    List<CType> declaredTypes = new ArrayList<>();
    for (int i = 0; i < function.type().parameters().size(); i++) {
      boolean listed = i < function.parameters().size();
      String given = listed ? function.parameters().get(i).name() : "";
      given = given.replaceFirst("^__(?=[a-z])", ""); // as in the headers of the C library
      parameters.add(names.fresh(given.isEmpty() ? "argument" + (i + 1) : given));
      CType adjusted = function.type().parameters().get(i);
      boolean array = listed && function.parameters().get(i).declaredType() instanceof CType.Array;
      declaredTypes.add(array ? function.parameters().get(i).declaredType() : adjusted);
    }
    List<StubCall> rows =
        request.tests().stream()
            .flatMap(test -> test.inputs().stubCalls().stream())
            .filter(call -> call.function().equals(irName))
            .toList();
    byIrName.put(
        irName,
        new Stub(
            irName,
            name,
            Stub.stem(fileLocal ? name : irName.replaceAll(UNSAYABLE, "_"), fileNames),
            function.type(),
            List.copyOf(parameters),
            List.copyOf(declaredTypes),
            outputs(request, irName),
            pointees(request, irName, function.type()),
            function.type().result() instanceof CType.Void
                || request.tests().stream()
                    .anyMatch(test -> request.assertedCalls().isCommand(irName, test.inputs())),
            request.endingStubs().contains(irName),
            fileLocal,
            StreamFunctions.contains(irName) && readsInput(request),
            LibraryResults.writtenToo(irName) && function.fromSystemHeader(),
            LibraryResults.fromEnvironment(irName) && hasEnvironment(request),
            request.tests().stream()
                .map(test -> test.inputs().layout().stubs().of(irName))
                .filter(each -> !each.facts().isEmpty())
                .findFirst()
                .orElse(StubSummary.NONE),
            rows.stream()
                .flatMap(call -> call.outputs().headMap(0).keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new)),
            !rows.isEmpty(),
            request.compilers().overridden().contains(irName),
            fileLocal ? 0 : variableInts(request, irName, function.type())));
  }

  private static int variableInts(EmissionRequest request, String irName, CType.Function type) {
    // va_start needs a last parameter that is not promoted.
    return type.variadic()
            && !type.parameters().isEmpty()
            && type.parameters().getLast().sizeBytes() >= Integer.BYTES
            && (type.parameters().getLast() instanceof CType.Int
                || type.parameters().getLast() instanceof CType.Pointer)
            && request.assertedCalls().strict()
        ? request.tests().stream()
            .flatMap(test -> test.callsOf(irName).stream())
            .filter(call -> !call.values().isEmpty())
            .mapToInt(call -> Math.max(0, call.values().size() - type.parameters().size()))
            .min()
            .orElse(0)
        : 0;
  }

  private static boolean hasEnvironment(EmissionRequest request) {
    return request.tests().stream()
        .flatMap(test -> test.inputs().layout().objects().stream())
        .anyMatch(object -> object.origin() instanceof InputObject.EnvironmentVariable);
  }

  private static boolean readsInput(EmissionRequest request) {
    return request.tests().stream()
        .map(EmissionTest::inputs)
        .anyMatch(
            inputs ->
                IntStream.range(0, inputs.objectCount())
                    .anyMatch(id -> inputs.object(id).holdsInput()));
  }

  private static SortedMap<Integer, List<Stub.Output>> outputs(
      EmissionRequest request, String irName) {
    SortedMap<Integer, List<Stub.Output>> outputs = new TreeMap<>();
    for (EmissionTest test : request.tests()) {
      for (StubCall call : test.inputs().stubCalls()) {
        if (call.function().equals(irName)) {
          call.outputs()
              .tailMap(0)
              .forEach(
                  (parameter, id) -> {
                    InputObject object = test.inputs().object(id);
                    Stub.Output output = new Stub.Output(object.elementType(), object.count());
                    List<Stub.Output> types =
                        outputs.computeIfAbsent(parameter, _ -> new ArrayList<>());
                    types.replaceAll(it -> it.holds(output.element()) ? it.or(output) : it);
                    if (types.stream().noneMatch(it -> it.holds(output.element()))) {
                      types.add(output);
                    }
                  });
        }
      }
    }
    return outputs;
  }

  private static Map<Integer, KeptPointee> pointees(
      EmissionRequest request, String irName, CType.Function type) {
    Map<Integer, KeptPointee> pointees = new TreeMap<>();
    // The tests of a weak function itself call its stub too, with arguments that nobody observes.
    boolean weak = request.compilers().overridden().contains(irName);
    for (int i = 0; !weak && i < type.parameters().size(); i++) {
      int parameter = i;
      KeptPointee.of(irName, type, i, request.tests())
          .ifPresent(kept -> pointees.put(parameter, kept));
    }
    return pointees;
  }

  /** What the source says of a function; one that it never declares is {@code int f()}. */
  private static FunctionInfo declared(SourceModel source, String name) {
    CType.Int result = CType.Int.INT;
    return source
        .function(name)
        .orElseGet(() -> unnamed(new CType.Function(result, List.of(), false, false)));
  }

  private static FunctionInfo unnamed(CType.Function type) {
    List<FunctionInfo.Parameter> parameters =
        type.parameters().stream().map(t -> new FunctionInfo.Parameter("", t)).toList();
    return new FunctionInfo("", type, parameters, true, false, false, true, SourceSpan.UNKNOWN);
  }

  /** The stubs that a vector's function pointers point to, with their types. */
  private static Map<String, CType.Function> pointerStubs(InputVector inputs) {
    Map<String, CType.Function> found = new LinkedHashMap<>();
    for (int id = 0; id < inputs.objectCount(); id++) {
      InputObject object = inputs.object(id);
      ObjectValue value = inputs.values().get(id);
      for (PointerSlot slot : object.slots()) {
        if (value.pointers().get(slot.offsetBytes()) instanceof PointerTarget.Function function
            && StubNames.isPointerStub(function.name())
            && slot.type().pointee() instanceof CType.Function type) {
          found.putIfAbsent(function.name(), type);
        }
      }
    }
    return found;
  }

  /** A stub has the name of the pointers that lead to it, if they all have the same one. */
  private static String pointerName(EmissionRequest request, String stub) {
    List<String> names =
        request.tests().stream()
            .map(EmissionTest::inputs)
            .flatMap(
                inputs ->
                    inputs.layout().objects().stream()
                        .flatMap(
                            object ->
                                object.slots().stream()
                                    .filter(
                                        it ->
                                            it.in(inputs.values().get(object.id()))
                                                    instanceof PointerTarget.Function function
                                                && function.name().equals(stub)))
                        .map(it -> PreparedInputs.label(inputs, it.path())))
            .map(it -> it.replaceAll("\\[\\d+]|.*[.>*]", ""))
            .distinct()
            .toList();
    return names.size() == 1 && names.getFirst().matches("[A-Za-z]\\w+")
        ? names.getFirst() + "_fake_"
        : "pointer_stub_";
  }
}
