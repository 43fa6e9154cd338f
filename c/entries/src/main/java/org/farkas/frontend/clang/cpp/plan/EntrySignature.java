package org.farkas.frontend.clang.cpp.plan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** Collects the parameters and the result members of one entry. */
@NullMarked
public final class EntrySignature {
  /** Beyond this many parameters or compared parts, an entry gets only what the unit needs. */
  private static final int ROOM = 200;

  /** The same for calls and objects. A file's entries share a total, since all are compiled. */
  private static final int LEAST_IDS = 40;

  private static final int IDS_OF_FILE = 10_000;

  private final int mostIds;
  private final List<FunctionInfo.Parameter> parameters = new ArrayList<>();
  private final List<CType> passed = new ArrayList<>();
  private final SequencedMap<String, CType> results = new LinkedHashMap<>();
  private final Map<Integer, CppEntry.View> earlier = new HashMap<>();
  private final Set<Integer> idle = new HashSet<>();
  private final Set<Integer> procedures = new HashSet<>();
  private int ids;

  /**
   * Starts without parameters.
   *
   * @param functions how many the file defines
   */
  EntrySignature(int functions) {
    mostIds = Math.clamp(IDS_OF_FILE / functions, LEAST_IDS, ROOM);
    results.put(CppEntry.STEP, LibraryValuePlan.INT);
    results.put(CppEntry.THROWN, LibraryValuePlan.INT);
  }

  /** A new id for a call or an instance. */
  public int id() {
    return ++ids;
  }

  /** A call with a new id, whose arguments need not have their exact types. */
  CppCall call(CppCall.Form form, String callee, List<CppArgument> arguments) {
    return new CppCall(id(), form, callee, arguments, false, "");
  }

  public int selector(String name) {
    return value(name, CppArgument.SELECTOR);
  }

  public int value(String name, CType type) {
    return add(name, type, type);
  }

  /** A pointer to so many elements that is never NULL, like {@code T name[count]} in C. */
  public int array(String name, CType.Pointer pointer, int count) {
    return add(
        name, new CType.Array(pointer.pointee(), count), pointer.to(pointer.pointee(), count));
  }

  private int add(String name, CType declared, CType adjusted) {
    boolean taken = parameters.stream().anyMatch(each -> each.name().equals(name));
    parameters.add(
        new FunctionInfo.Parameter(taken ? name + "_" + parameters.size() : name, declared));
    passed.add(adjusted);
    return parameters.size() - 1;
  }

  /** Adds a member for an expression to the result. Reports of changed behaviour show its name. */
  public String member(String expression, CType type) {
    String stem = CppNames.identifier(expression).replaceFirst("^_", "");
    String name = stem;
    for (int number = 2; results.containsKey(name); number++) {
      name = stem + "_" + number;
    }
    results.put(name, type);
    return name;
  }

  /** Lets tests compare the result of a call that prepares an object. */
  void compare(CppCall call, CType result) {
    earlier.put(call.id(), new CppEntry.View(member("earlier_" + call.callee(), result)));
  }

  public Map<Integer, CppEntry.View> earlier() {
    return Map.copyOf(earlier);
  }

  /** Collects the ids of {@link IdleAssignments}. */
  Set<Integer> idle() {
    return idle;
  }

  /** Collects the ids of the preparing calls that return nothing. */
  Set<Integer> procedures() {
    return procedures;
  }

  public boolean hasRoom() {
    return parameters.size() < ROOM && ids < mostIds;
  }

  boolean hasRoomForParts() {
    return results.size() < mostIds;
  }

  /** Plans something, and takes its parameters back if that fails. */
  <T> Optional<T> attempt(Supplier<Optional<T>> plan) {
    int before = parameters.size();
    Optional<T> planned = plan.get();
    if (planned.isEmpty()) {
      parameters.subList(before, parameters.size()).clear();
      passed.subList(before, passed.size()).clear();
    }
    return planned;
  }

  public List<FunctionInfo.Parameter> parameters() {
    return List.copyOf(parameters);
  }

  /** The type of the entry of this name. */
  public CType.Function type(String name) {
    CType outcome = PlainTypes.structure("__farkas_outcome_" + name, results);
    return new CType.Function(outcome, List.copyOf(passed), false, true);
  }
}
