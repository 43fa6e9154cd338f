package org.farkas.library.api;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.emit.syntax.Declarators;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.library.api.ApiOperation.Purpose;
import org.farkas.library.api.ApiParameter.Domain;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/** Gives each parameter of an interface its role, and adds the steps that are no calls of it. */
@NullMarked
final class ApiBuilder {
  private static final CType VOID = new CType.Void();
  private static final CType TEXT = new CType.Pointer(CType.Int.CHAR, true, Long.BYTES);

  /** Of one structure, tests assign at most so many members between calls. */
  private static final int MAX_ASSIGNED = 16;

  private final LibraryApi.Request request;
  private final PoolTypes types;
  private final NamedValues values;
  private final List<ApiOperation> operations = new ArrayList<>();
  private final SequencedMap<String, FakeFunction> fakes = new LinkedHashMap<>();
  private final List<String> callbacks = new ArrayList<>();
  private final Map<String, String> uncallable = new TreeMap<>();

  ApiBuilder(LibraryApi.Request request, Map<String, CppInterface.Type> classes) {
    this.request = request;
    this.types = new PoolTypes(request.functions(), request.examples().members, classes);
    this.values = new NamedValues(request.headers(), request.examples());
  }

  LibraryApi build() {
    request.functions().forEach(it -> addFunction(it, Purpose.CALL));
    request.fixtures().forEach(it -> addFunction(it, Purpose.FIXTURE));
    request.missing().stream()
        .flatMap(it -> FakeFunction.stub(it).stream())
        .forEach(it -> fakes.put(it.name(), it));
    request.systemStubs().stream()
        .flatMap(it -> FakeFunction.ofDescriptors(it).stream())
        .forEach(it -> fakes.put(it.name(), it));
    if (request.hasMain()) {
      addProgram();
    }
    // The members of a structure may add further types.
    for (int i = 0; i < types.all.size(); i++) {
      addStructure(i);
      addAssignments(i);
    }
    operations.stream()
        .flatMap(it -> it.parameters().stream())
        .filter(this::takesArray)
        .map(ApiParameter::pointee)
        .toList()
        .forEach(this::addArray);
    addStep(
        "farkas_free",
        Purpose.FREE,
        parameter("block", new CType.Pointer(VOID, false, Long.BYTES)));
    if (request.failsAllocations()) {
      addStep(
          "farkas_fail_allocation", Purpose.FAIL_ALLOCATION, parameter("number", CType.Int.INT));
    }
    if (!fakes.isEmpty()) {
      List<CType.EnumConstant> results = new ArrayList<>(values.errors());
      Stream.of(0, 1).forEach(it -> results.add(new CType.EnumConstant(it.toString(), it)));
      addStep(
          "farkas_fail_callback",
          Purpose.FAIL_CALLBACK,
          parameter("number", CType.Int.INT),
          parameter("result", CType.Int.INT).choosing(Domain.OPEN, results));
    }
    addFeed("farkas_feed", FakeFunction.Kind.READ);
    addFeed("farkas_fill_device", FakeFunction.Kind.DEVICE);
    if (fakes.values().stream().anyMatch(it -> it.isStub() && !it.outputs().isEmpty())) {
      addStep("farkas_set_reading", Purpose.FEED, parameter("value", CType.Int.INT));
    }
    return new LibraryApi(
        operations,
        types.all,
        List.copyOf(fakes.values()),
        callbacks,
        request.macros(),
        uncallable,
        request.headers(),
        Optional.empty());
  }

  LibraryApi build(CppInterface cpp) {
    for (CppInterface.Call call : cpp.calls()) {
      int first = call.isMethod() ? 0 : 1;
      operations.add(
          new ApiOperation(
              call.name(),
              switch (call.kind()) {
                case FUNCTION, HELPER, SET_UP -> Purpose.CALL;
                case FIXTURE -> Purpose.FIXTURE;
                case VIEW -> Purpose.VIEW;
                case RELEASE -> Purpose.FREE;
                case PROGRAM -> Purpose.PROGRAM;
              },
              withChoices(
                  paired(
                      call.parameters().stream()
                          .map(it -> parameter(it.name(), it.type()).of(it))
                          .toList(),
                      false),
                  "",
                  i -> List.of(call.simpleName() + ":" + (first + i))),
              result(call.result().type()).of(call.result()),
              call.overload(),
              Optional.of(call)));
    }
    return new LibraryApi(
        operations,
        types.all,
        List.of(),
        List.of(),
        Map.of(),
        Map.of(),
        request.headers(),
        Optional.of(cpp));
  }

  private void addStep(String name, Purpose purpose, ApiParameter... parameters) {
    operations.add(
        new ApiOperation(name, purpose, paired(List.of(parameters), false), result(VOID)));
  }

  /** Adds the step that gives data to one kind of fakes, if the library has such a fake. */
  private void addFeed(String name, FakeFunction.Kind kind) {
    if (fakes.values().stream().anyMatch(it -> it.kind() == kind)) {
      addStep(name, Purpose.FEED, parameter("data", TEXT), parameter("size", CType.Int.INT));
    }
  }

  private static boolean isPassable(CType type) {
    return switch (type) {
      case CType.Record it -> PoolTypes.isDeclarable(it);
      case CType.Pointer it -> !it.isArgumentList();
      default -> PoolTypes.isPlainNumber(type);
    };
  }

  /** The parameters before the variable arguments, which may come as a {@code va_list}. */
  private static List<CType> fixedParameters(CType.Function type) {
    List<CType> all = type.parameters();
    return all.size() > 1 && all.getLast().isArgumentList() && !type.variadic()
        ? all.subList(0, all.size() - 1)
        : all;
  }

  private List<ApiParameter> paired(List<ApiParameter> parameters, boolean areMembers) {
    return LengthPairs.of(parameters, areMembers, type -> !types.all.get(type).isState());
  }

  private void addFunction(FunctionInfo function, Purpose purpose) {
    CType.Function type = function.type();
    List<CType> fixed = fixedParameters(type);
    Optional<CType> foreign = fixed.stream().filter(it -> !isPassable(it)).findFirst();
    if (foreign.isPresent()) {
      uncallable.put(
          function.spelling(),
          foreign.get() instanceof CType.Pointer
              ? "its va_list is not the last of several parameters"
              : "it takes a " + Declarators.spell(foreign.get()).orElse("type without a name"));
    } else if (type.parameters().size() > function.parameters().size()
        || type.parameters().size() > ApiOperation.MAX_PARAMETERS - ApiOperation.MAX_ELEMENTS) {
      uncallable.put(function.spelling(), "its parameters are unknown or too many");
    } else if (type.variadic() || fixed.size() < type.parameters().size()) {
      String form = type.variadic() ? ApiOperation.WITH_FURTHER : ApiOperation.WITH_LIST;
      VariableArguments.of(function, request.examples())
          .forEach(it -> addCall(function, purpose, form, it));
    } else {
      addCall(function, purpose, "", "");
    }
  }

  /** The further arguments are a list of {@link VariableArguments}. */
  private void addCall(FunctionInfo function, Purpose purpose, String form, String further) {
    CType.Function type = function.type();
    List<ApiParameter> all = new ArrayList<>();
    for (CType each : fixedParameters(type)) {
      String name = function.parameters().get(all.size()).name();
      all.add(parameter(name.isEmpty() ? String.valueOf(all.size() + 1) : name, each));
    }
    List<ApiParameter> parameters =
        new ArrayList<>(
            withChoices(paired(all, false), function.spelling(), i -> placesOf(function, i)));
    further
        .chars()
        .forEach(
            it ->
                parameters.add(
                    parameter(
                        String.valueOf(parameters.size() + 1), VariableArguments.typeOf(it))));
    operations.add(
        new ApiOperation(
            function.spelling(),
            purpose,
            parameters,
            result(type.result()),
            form + further,
            Optional.empty()));
  }

  /** Parameters for the elements of an array, and a last one. */
  private List<ApiParameter> elements(String stem, CType type, ApiParameter last) {
    return Stream.concat(
            IntStream.rangeClosed(1, ApiOperation.MAX_ELEMENTS)
                .mapToObj(i -> parameter(stem + i, type)),
            Stream.of(last))
        .toList();
  }

  private void addProgram() {
    operations.add(
        new ApiOperation(
            "main",
            Purpose.PROGRAM,
            elements("word", TEXT, parameter(ApiOperation.INPUT, TEXT)),
            with("", CType.Int.INT, Role.NUMBER, VOID)));
  }

  /** Any pointer to a plain structure or to a string may be meant for an array. */
  private boolean takesArray(ApiParameter parameter) {
    PoolType type = types.all.get(parameter.type());
    return switch (parameter.role()) {
      case OBJECT -> !type.isState() && !parameter.isByValue() && !type.isData();
      case VARIABLE ->
          type.isText()
              || parameter.partner() >= 0
              || (type.type() instanceof CType.Void && LengthPairs.isPlural(parameter))
              || (parameter.declared() instanceof CType.Pointer it
                  && (it.pointeeConst() || it.elements() != 0));
      default -> false;
    };
  }

  /** Strings are literals even if their pointers lack const, as in {@code argv}. */
  private void addArray(CType element) {
    int type = types.indexOf(element);
    if (operations.stream()
        .anyMatch(it -> it.purpose() == Purpose.ARRAY && it.result().type() == type)) {
      return;
    }
    CType passed = element instanceof CType.Pointer it && it.pointee().isChar() ? TEXT : element;
    operations.add(
        new ApiOperation(
            Declarators.spell(element).orElse("void *") + "[]",
            Purpose.ARRAY,
            elements("element", passed, parameter(ApiOperation.ZEROS, CType.Int.INT)),
            with("", new CType.Pointer(element, false, Long.BYTES), Role.OBJECT, element)));
  }

  /** A function without examples takes those of the parameters that have the same name and type. */
  private List<String> placesOf(FunctionInfo function, int position) {
    String own = function.spelling() + ":" + (position + 1);
    FunctionInfo.Parameter parameter = function.parameters().get(position);
    return request.examples().valuesOf(own).stream().anyMatch(it -> !it.equals("0"))
        ? List.of(own)
        : request.functions().stream()
            .map(it -> it.spelling() + ":" + (it.parameters().indexOf(parameter) + 1))
            .toList();
  }

  /** A fixture replaces the structures that the search would invent. */
  private void addStructure(int index) {
    PoolType type = types.all.get(index);
    boolean hasFixture =
        operations.stream()
            .filter(it -> it.purpose() == Purpose.FIXTURE)
            .anyMatch(
                it ->
                    it.result().type() == index
                        || (!it.parameters().isEmpty()
                            && it.part(0).type() == index
                            && !it.part(0).isConstant()));
    if (!(type.type() instanceof CType.Record record)
        || !PoolTypes.isDeclarable(record)
        || hasFixture
        || (type.isState() && types.isReturned(record))) {
      return;
    }
    operations.add(
        new ApiOperation(
            record.spelling(),
            type.isState() ? Purpose.ZEROED : Purpose.LITERAL,
            membersOf(record, it -> !type.isState() || it.isCallback()),
            result(record)));
  }

  private List<ApiParameter> membersOf(CType.Record record, Predicate<StructMember> wanted) {
    List<ApiParameter> members =
        StructMember.of(record).stream()
            .filter(wanted)
            .filter(it -> isPassable(it.passedType()))
            .map(it -> parameter(it.field().name(), it.passedType()).of(it))
            .filter(it -> it.role() != Role.NOTHING)
            .limit(ApiOperation.MAX_PARAMETERS)
            .toList();
    return withChoices(
        paired(members, true),
        "",
        i -> List.of(members.get(i).member().orElseThrow().simpleName()));
  }

  /**
   * Callers may change a plain structure that a function has filled. Of a state, tests assign only
   * what the project's examples assign, and the callbacks if no function makes it.
   */
  private void addAssignments(int index) {
    PoolType type = types.all.get(index);
    if (!(type.type() instanceof CType.Record record)
        || !PoolTypes.isDeclarable(record)
        || !types.isWritten(record)) {
      return;
    }
    Predicate<StructMember> isPublic =
        it ->
            !type.isState()
                || request.examples().assignedMembers.contains(it.simpleName())
                || (!types.isReturned(record) && it.isCallback());
    List<ApiParameter> members =
        membersOf(record, isPublic.and(it -> !it.isArray() && !it.field().constant()));
    ApiParameter object =
        parameter(Scenario.RECEIVER, new CType.Pointer(record, false, Long.BYTES));
    members.stream()
        .filter(
            it ->
                it.partner() < 0
                    || (it.role() != Role.LENGTH
                        && it.role() != Role.END
                        && it.role() != Role.CELL))
        .limit(MAX_ASSIGNED)
        .forEach(
            it -> {
              List<ApiParameter> parameters = new ArrayList<>(List.of(object, it));
              if (it.partner() >= 0) {
                ApiParameter length = members.get(it.partner());
                parameters.set(1, it.pairedWith(2, it.role()));
                parameters.add(length.pairedWith(1, length.role()));
              }
              operations.add(
                  new ApiOperation(
                      record.spelling() + "." + it.name(),
                      Purpose.ASSIGN,
                      parameters,
                      result(VOID)));
            });
  }

  private List<ApiParameter> withChoices(
      List<ApiParameter> all, String function, IntFunction<List<String>> places) {
    boolean allocates =
        all.stream()
            .anyMatch(
                it ->
                    it.pointee() instanceof CType.Function type
                        && FakeFunction.isUntyped(type.result())
                        && type.parameters().stream().anyMatch(CType::isInteger));
    return IntStream.range(0, all.size())
        .mapToObj(
            i ->
                switch (all.get(i).role()) {
                  case NUMBER, CELL ->
                      all.get(i).integer().isPresent()
                          ? values.of(all.get(i), places.apply(i))
                          : all.get(i);
                  case CALLBACK -> withCallbacks(all.get(i), function, allocates);
                  default -> all.get(i);
                })
        .toList();
  }

  private ApiParameter withCallbacks(ApiParameter parameter, String function, boolean allocates) {
    CType.Function type = (CType.Function) parameter.pointee();
    String own = parameter.name().replace('.', '_');
    String label =
        own.matches("\\d+|handler|callback|cb|f|fn|func|start|end") && !function.isEmpty()
            ? function.replaceFirst("(?i)^[^_]+_(set_?)?(?=[a-z])", "")
                + (own.matches("start|end|\\d+") ? "_" + own : "")
            : own;
    Set<String> names = new LinkedHashSet<>();
    for (FakeFunction each : FakeFunction.candidates(label, type, allocates)) {
      FakeFunction fake = each;
      for (int number = 2;
          request.headers().names().contains(fake.name())
              || !fakes.getOrDefault(fake.name(), fake).equals(fake);
          number++) {
        fake = each.as("_" + number, each.kind(), each.answer());
      }
      fakes.put(fake.name(), fake);
      names.add(fake.name());
    }
    request.functions().stream()
        .filter(
            it ->
                it.type().equals(type) && type.result().isInteger() && !type.parameters().isEmpty())
        .forEach(it -> names.add(it.spelling()));
    names.stream().filter(it -> !callbacks.contains(it)).forEach(callbacks::add);
    return parameter.choosing(
        Domain.CLOSED,
        names.stream().map(it -> new CType.EnumConstant(it, callbacks.indexOf(it))).toList());
  }

  private static boolean isPooled(CType type) {
    return type instanceof CType.Record
        || type instanceof CType.Void
        || PoolTypes.isPlainNumber(type);
  }

  private ApiParameter result(CType type) {
    if (type instanceof CType.Pointer it) {
      return isPooled(it.pointee())
          ? with("", type, Role.OBJECT, it.pointee())
          : with(
              "", type, it.pointee() instanceof CType.Pointer ? Role.OBJECT : Role.NOTHING, VOID);
    }
    ApiParameter result =
        isPassable(type) ? parameter("", type) : with("", type, Role.NOTHING, VOID);
    return type instanceof CType.Enumeration it
        ? result.choosing(Domain.CLOSED, it.constants())
        : result.choosing(Domain.OPEN, values.errors());
  }

  private ApiParameter parameter(String name, CType type) {
    if (!(type instanceof CType.Pointer pointer)) {
      return type instanceof CType.Record
          ? with(name, type, Role.OBJECT, type)
          : with(name, type, type.isInteger() ? Role.NUMBER : Role.REAL, VOID);
    }
    CType to = pointer.pointee();
    return switch (to) {
      case CType.Void _ ->
          with(name, type, name.matches("(?i).*buf(fer)?") ? Role.DATA : Role.ANY, to);
      case CType.Record _ -> with(name, type, Role.OBJECT, to);
      case CType.Pointer it when isPooled(it.pointee()) ->
          with(name, type, Role.VARIABLE, it.pointee());
      case CType.Function it
          when it.prototyped()
              && Declarators.spell(it).isPresent()
              && it.parameters().stream().allMatch(ApiBuilder::isPassable) ->
          with(name, type, Role.CALLBACK, VOID);
      case CType.Opaque it when it.isStream() -> with(name, type, Role.STREAM, CType.Int.CHAR);
      default -> {
        boolean isArray =
            !to.isBool()
                && (pointer.pointeeConst()
                    || pointer.elements() != 0
                    || to.isByte()
                    || PoolType.isText(to));
        yield isPooled(to)
            ? with(name, type, isArray ? Role.DATA : Role.CELL, to)
            : with(name, type, Role.NOTHING, VOID);
      }
    };
  }

  private ApiParameter with(String name, CType declared, Role role, CType pointee) {
    return new ApiParameter(
        name,
        declared,
        role,
        types.indexOf(pointee),
        -1,
        Domain.OPEN,
        List.of(),
        Optional.empty(),
        Optional.empty());
  }
}
