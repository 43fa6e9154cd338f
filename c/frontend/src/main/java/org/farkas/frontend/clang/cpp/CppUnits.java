package org.farkas.frontend.clang.cpp;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_ConversionFunction;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FriendDecl;
import static org.bytedeco.llvm.global.clang.CXLinkage_External;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getMangling;
import static org.bytedeco.llvm.global.clang.clang_equalCursors;
import static org.bytedeco.llvm.global.clang.clang_getCursorLinkage;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.base.DebugLog;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.cpp.declared.CppDeclarations;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.DeviceRegisters;
import org.farkas.frontend.clang.cpp.declared.InstanceIdentity;
import org.farkas.frontend.clang.cpp.declared.Registration;
import org.farkas.frontend.clang.cpp.declared.TemplateArguments;
import org.farkas.frontend.clang.cpp.declared.TemplateInstances;
import org.farkas.frontend.clang.cpp.plan.AnyStatePlan;
import org.farkas.frontend.clang.cpp.plan.CppFile;
import org.farkas.frontend.clang.cpp.plan.EntryPlan;
import org.farkas.frontend.clang.cpp.plan.HiddenMembers;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.CppFunction;
import org.farkas.source.FixedMemory;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * The functions of a C++ file, each with its entry if tests can call it. The instances of templates
 * follow the definitions.
 *
 * <p>The file is long because planning entries and dropping refused ones change the same table.
 */
@NullMarked
final class CppUnits {
  private static final CType.Function NO_ENTRY =
      new CType.Function(new CType.Void(), List.of(), false, true);

  /** All entries are compiled, and a library such as Eigen has thousands of instances. */
  private static final int MOST_PLANNED_INSTANCES = 300;

  /** The obstacle of an instance that tests could call, until it is planned. */
  private static final String TOO_MANY =
      "the file has too many instances of templates; name this one with --instantiate";

  private static final String NOT_PUBLIC = "it is private; --private-access lets tests call it";

  private final Map<String, FunctionInfo> functions = new LinkedHashMap<>();
  private final List<FunctionInfo> anyStates = new ArrayList<>();
  private final List<FixedMemory> fixedMemory;

  /**
   * Plans the entries.
   *
   * @param definitions by the names of their entries
   * @param exceptions the types that the file throws
   * @param wanted whether a function, which it gets without an entry, needs one
   */
  CppUnits(
      Map<String, AstNode> definitions,
      CppFile file,
      List<String> exceptions,
      OriginalText original,
      Predicate<FunctionInfo> wanted) {
    List<Unplanned> own = new ArrayList<>();
    List<Unplanned> instances = new ArrayList<>();
    definitions.forEach(
        (name, node) -> {
          Unplanned each = describe(name, node, original.whereNamed(node), file, instances);
          own.add(isOfSystemMacro(node, original) ? each.ofSystemHeader() : each);
        });
    fixedMemory =
        DeviceRegisters.in(file.declarations(), file.types(), file.stubs().context().text());
    Stream.concat(own.stream(), instances.stream())
        .forEach(each -> functions.put(each.function().name(), each.function()));
    own.stream()
        .filter(each -> !each.function().helper() && !each.function().fromSystemHeader())
        .filter(each -> wanted.test(each.function()))
        .forEach(each -> plan(each, Optional.empty(), file, exceptions));
    file.stubs().received().all().forEach(it -> planCallback(it, own, file, exceptions, wanted));
    instances.removeIf(each -> !wanted.test(each.function()));
    instances.sort(Comparator.comparingInt(Unplanned::rank));
    instances.stream()
        .filter(each -> each.function().cpp().orElseThrow().obstacle().equals(TOO_MANY))
        .limit(MOST_PLANNED_INSTANCES)
        .forEach(each -> plan(each, Optional.empty(), file, exceptions));
    AnyStatePlan states = new AnyStatePlan(file);
    Stream.concat(own.stream().filter(each -> wanted.test(each.function())), instances.stream())
        .forEach(each -> states.of(each.function(), each.cursor()).ifPresent(anyStates::add));
  }

  /** The {@link AnyState} entries. */
  List<FunctionInfo> anyStates() {
    return List.copyOf(anyStates);
  }

  /**
   * A function without its entry.
   *
   * @param rank the instances with the lowest ranks are planned
   */
  private record Unplanned(FunctionInfo function, CXCursor cursor, int rank) {
    Unplanned ofSystemHeader() {
      String name = function.name();
      return new Unplanned(
          new FunctionInfo(
              name,
              name,
              NO_ENTRY,
              List.of(),
              true,
              true,
              true,
              false,
              false,
              function.where(),
              function.cpp()),
          cursor,
          rank);
    }
  }

  /** Such as the operators of {@code EIGEN_MAKE_ALIGNED_OPERATOR_NEW}. */
  private static boolean isOfSystemMacro(AstNode function, OriginalText original) {
    AstNode body = function.lastChild();
    return body.kind() == CXCursor_CompoundStmt && original.spelledInSystemHeader(body);
  }

  /** The memory that the file names by address. */
  List<FixedMemory> fixedMemory() {
    return fixedMemory;
  }

  List<FunctionInfo> functions() {
    return List.copyOf(functions.values());
  }

  private static String notInstantiated(CXCursor function, CppFile file) {
    return "nothing instantiates this template; name an instance with --instantiate"
        + file.declarations()
            .instanceAlias(function)
            .map(", as in --instantiate "::concat)
            .orElse("");
  }

  private static Unplanned describe(
      String name, AstNode node, SourceSpan where, CppFile file, List<Unplanned> instances) {
    CXCursor cursor = node.cursor();
    boolean friend = node.parent() != null && node.parent().kind() == CXCursor_FriendDecl;
    String obstacle = "";
    Optional<TemplateInstances> templates = file.declarations().instances();
    if (templates.isEmpty() && (friend || CppDeclarations.templated(node))) {
      obstacle = "it is a template or a friend";
    } else if (CppDeclarations.templated(node)) {
      TemplateInstances.Choice choice = templates.orElseThrow().of(node);
      choice.instances().stream()
          .filter(each -> each.made() || obstacle(each, file).equals(TOO_MANY))
          .forEach(each -> instances.add(instance(name, cursor, where, choice, each, file)));
      obstacle =
          choice.instances().stream()
              .map(each -> obstacle(each, file))
              .map(
                  it ->
                      it.equals(TOO_MANY) ? "a template is tested only through its instances" : it)
              .findFirst()
              .orElseGet(() -> notInstantiated(cursor, file));
    } else if (!isUnit(cursor, file)) {
      obstacle = NOT_PUBLIC;
    } else if (!hasObject(cursor, file)) {
      obstacle = EntryPlan.UNNAMED_CLASS;
    }
    CppFunction function =
        new CppFunction(
            CppNames.qualified(cursor),
            CppNames.signature(cursor),
            CppDeclarations.symbol(node),
            !obstacle.isEmpty(),
            Optional.empty(),
            obstacle,
            Optional.empty(),
            Optional.empty());
    boolean local =
        function.helper()
            || !CppNames.isPublic(cursor)
            || clang_getCursorLinkage(cursor) != CXLinkage_External;
    return new Unplanned(info(name, local, where, function, NO_ENTRY, List.of()), cursor, 0);
  }

  private static boolean isUnit(CXCursor function, CppFile file) {
    return CppNames.isPublic(function) || HiddenMembers.mayCall(function, file);
  }

  /** Whether tests can name the class of a member, or get an object of it without a name. */
  private static boolean hasObject(CXCursor function, CppFile file) {
    CXCursor scope = clang_getCursorSemanticParent(function);
    return !CppNames.isClass(scope.kind())
        || file.classes().isUsers(CppTypes.of(scope))
        || EntryPlan.source(function, file).isPresent();
  }

  private static String obstacle(TemplateInstances.Instance instance, CppFile file) {
    // A method may get such arguments from its object.
    boolean method =
        instance.function().kind() == CXCursor_CXXMethod
            || instance.function().kind() == CXCursor_ConversionFunction;
    if (!TemplateInstances.isNameable(instance.function(), file.types())
        && !(method
            && hasObject(instance.function(), file)
            && !TemplateArguments.areTakenBy(instance.function()))) {
      return "tests cannot name the arguments of this template";
    }
    return isUnit(instance.function(), file) ? TOO_MANY : NOT_PUBLIC;
  }

  private static Unplanned instance(
      String template,
      CXCursor definition,
      SourceSpan where,
      TemplateInstances.Choice choice,
      TemplateInstances.Instance instance,
      CppFile file) {
    CXCursor cursor = instance.function();
    String shown = CppNames.instance(cursor);
    boolean several = cursor.kind() == CXCursor_Constructor || cursor.kind() == CXCursor_Destructor;
    // Nothing checks which instance of a constructor template a call selects.
    boolean certain = !several || !TemplateArguments.areTakenBy(cursor);
    CppFunction function =
        new CppFunction(
            shown,
            CppNames.signature(shown, cursor),
            several ? "" : clang_Cursor_getMangling(cursor).getString(),
            true,
            Optional.empty(),
            obstacle(instance, file),
            Optional.of(
                new CppFunction.Instance(
                    template,
                    CppNames.qualified(definition),
                    choice.all() && certain,
                    instance.request(),
                    instance.made() || !instance.request().isEmpty()
                        ? InstanceIdentity.of(cursor)
                        : "")),
            Optional.empty());
    return new Unplanned(
        info(
            file.declarations().instanceName(cursor),
            !CppNames.isPublic(cursor),
            where,
            function,
            NO_ENTRY,
            List.of()),
        cursor,
        instance.request().isEmpty() ? choice.instances().indexOf(instance) : -1);
  }

  /**
   * A private handler gets an entry through its registration. A lambda gets a function for that,
   * which has no targets of its own and stands at the place of its host.
   */
  private void planCallback(
      Registration site,
      List<Unplanned> own,
      CppFile file,
      List<String> exceptions,
      Predicate<FunctionInfo> wanted) {
    Optional<Unplanned> handler = site.handler().flatMap(it -> find(it, own));
    if (handler.isPresent()) {
      FunctionInfo function =
          Objects.requireNonNull(functions.get(handler.get().function().name()));
      if (function.helper() && wanted.test(function)) {
        plan(handler.get(), Optional.of(site), file, exceptions);
      }
      return;
    }
    for (Unplanned host : find(site.host().cursor(), own).stream().toList()) {
      String name = file.declarations().callbackName(host.function().name());
      String shown =
          host.function().qualifiedName()
              + "::"
              + name.substring(host.function().name().length() + 1);
      CppFunction cpp =
          new CppFunction(
              shown,
              shown,
              CppDeclarations.symbol(site.host()),
              true,
              Optional.empty(),
              "",
              Optional.empty(),
              Optional.of(host.function().name()));
      FunctionInfo function = info(name, false, host.function().where(), cpp, NO_ENTRY, List.of());
      if (wanted.test(function)) {
        plan(new Unplanned(function, host.cursor(), 0), Optional.of(site), file, exceptions);
        functions.computeIfPresent(name, (_, it) -> it.callable() ? it : null);
      }
    }
  }

  private static Optional<Unplanned> find(CXCursor function, List<Unplanned> all) {
    return all.stream().filter(it -> clang_equalCursors(it.cursor(), function) != 0).findFirst();
  }

  private void plan(
      Unplanned unplanned, Optional<Registration> callback, CppFile file, List<String> exceptions) {
    FunctionInfo function = unplanned.function();
    String name = function.name();
    try (PointerScope _ = new PointerScope()) {
      EntryPlan plan = new EntryPlan(file, unplanned.cursor(), callback);
      plan.plan(exceptions)
          .ifPresentOrElse(
              entry ->
                  replace(
                      function,
                      function.cpp().orElseThrow().with(entry),
                      plan.signature().type(name),
                      plan.signature().parameters()),
              () -> refuse(function, plan.obstacle()));
    } catch (RuntimeException | StackOverflowError e) {
      DebugLog.failure("the calls of " + name + " cannot be planned", e);
      refuse(
          function, "Farkas failed to plan its calls (a fault of Farkas, not of the source): " + e);
    } finally {
      file.classes().forget();
    }
  }

  private void refuse(FunctionInfo function, String reason) {
    replace(function, function.cpp().orElseThrow().refused(reason), NO_ENTRY, List.of());
  }

  private void replace(
      FunctionInfo old,
      CppFunction cpp,
      CType.Function type,
      List<FunctionInfo.Parameter> parameters) {
    functions.put(
        old.name(), info(old.name(), old.fileLocal(), old.where(), cpp, type, parameters));
  }

  private static FunctionInfo info(
      String name,
      boolean fileLocal,
      SourceSpan where,
      CppFunction cpp,
      CType.Function type,
      List<FunctionInfo.Parameter> parameters) {
    return new FunctionInfo(
        name,
        name,
        type,
        parameters,
        fileLocal,
        true,
        false,
        false,
        false,
        where,
        Optional.of(cpp));
  }

  /**
   * Leaves out what the compiler has refused. Returns whether that changes anything.
   *
   * @param call the id of a call; empty for the whole entry
   */
  boolean dropEntry(String name, String call, String error) {
    FunctionInfo function = functions.get(name);
    if (function == null || !function.callable()) {
      return false;
    }
    CppEntry entry = function.entry().orElseThrow();
    int id = call.isEmpty() ? entry.unit().id() : Integer.parseInt(call);
    // Clang reports an instance that does not compile only for its first use.
    Set<String> members =
        membersOfInstances(entry).entrySet().stream()
            .filter(each -> each.getKey() == id)
            .map(Map.Entry::getValue)
            .collect(Collectors.toSet());
    if (call.isEmpty()) {
      refuse(function, "the call that Farkas generates does not compile: " + error);
    } else {
      omit(function, Set.of(id));
    }
    if (!members.isEmpty()) {
      functions().forEach(each -> omitMembers(each, members));
    }
    return call.isEmpty() || !entry.omitted().contains(id);
  }

  private void omitMembers(FunctionInfo function, Set<String> members) {
    for (CppEntry entry : function.entry().stream().toList()) {
      Map<Integer, String> calls = membersOfInstances(entry);
      calls.remove(entry.unit().id());
      calls.values().retainAll(members);
      omit(function, calls.keySet());
    }
  }

  private void omit(FunctionInfo function, Set<Integer> calls) {
    CppFunction cpp = function.cpp().orElseThrow();
    CppEntry entry = cpp.entry().orElseThrow();
    for (int each : calls) {
      entry = entry.without(each);
    }
    replace(function, cpp.with(entry), function.type(), function.parameters());
  }

  /** By the id of each call of a method of a template's instance, a name for that method. */
  private static Map<Integer, String> membersOfInstances(CppEntry entry) {
    Map<Integer, String> members = new HashMap<>();
    for (CppArgument.Instance object : entry.instances()) {
      for (CppArgument.Recipe recipe : object.recipes()) {
        boolean receiver = entry.unit().arguments().indexOf(object) == 0;
        Stream.concat(
                recipe.preparation().stream().flatMap(step -> step.choices().stream()),
                Stream.of(entry.unit()).filter(_ -> receiver))
            .filter(each -> each.form() == CppCall.Form.METHOD && recipe.type().contains("<"))
            .forEach(
                each ->
                    members.put(
                        each.id(),
                        "%s::%s/%d"
                            .formatted(recipe.type(), each.callee(), each.arguments().size())));
      }
    }
    return members;
  }
}
