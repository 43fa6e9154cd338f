package org.farkas.harness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.farkas.base.ContentHash;
import org.farkas.base.Resources;
import org.farkas.harness.script.Script;
import org.farkas.harness.script.Scripts;
import org.farkas.harness.script.Thunk;
import org.farkas.source.AbiTypes;
import org.farkas.source.CType;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.farkas.source.observers.ObserverText;
import org.jspecify.annotations.NullMarked;

/**
 * The harness of a C++ file: the text of its thunks, and the scripts that call them. A thunk or
 * routine is defined once, however many scripts need it. Its name is a hash of its contents, so a
 * script does not depend on the others.
 */
@NullMarked
public final class FileHarness {
  /** The function that copies the members of an object; it takes any pointer. */
  public static final String KEEP = "__farkas_keep_state";

  /** The value of a selector that stands for all that an entry cannot build. */
  public static final int BEYOND = 201;

  /** Line markers give each generated definition a file of its own, so that an error names it. */
  public static final String MARKER = "farkas-entry/";

  private static final int HASH_DIGITS = 12;

  /** Whether entries tell the set-up from the unit, and keep the private members of objects. */
  final boolean forMutants;

  /** Empty for a text without observers. */
  final Optional<ObserverText> observers;

  private final Map<Definition, String> names = new HashMap<>();
  private final Map<String, Set<Place>> users = new HashMap<>();
  private final StringBuilder pending = new StringBuilder();

  private final List<Script> scripts = new ArrayList<>();
  private final Map<Scripts.Routine, String> routines = new LinkedHashMap<>();

  /**
   * What a line marker names.
   *
   * @param call the id of the call that an error there would cost; empty for the whole entry
   */
  public record Place(String entry, String call) {}

  enum Kind {
    THUNK,
    /** The thunk that calls the unit of a script. */
    UNIT,
    /** The size and alignment of the type in its head. */
    LAYOUT,
    OUTCOME
  }

  /** A definition without its name. */
  record Definition(Kind kind, String head, String body) {}

  public FileHarness(boolean forMutants, Optional<ObserverText> observers) {
    this.observers = observers;
    this.forMutants = forMutants;
  }

  /** What all its entries need. It precedes the stubs. */
  public String prelude() {
    return Resources.text(FileHarness.class, "harness.cpp")
        + observers.map(ObserverText::templates).orElse("");
  }

  /** The definitions that an entry needs and that no earlier entry has needed. */
  public String write(FunctionInfo function, CppEntry entry) {
    scripts.add(new ScriptWriter(function, entry, new ScriptFrame(this, function)).script());
    String text = pending.toString();
    pending.setLength(0);
    return text;
  }

  /** The scripts of the functions that it has written. */
  public Scripts scripts() {
    SequencedMap<String, Scripts.Routine> byName = new LinkedHashMap<>();
    routines.forEach((routine, name) -> byName.put(name, routine));
    return new Scripts(List.copyOf(scripts), byName, observers.isPresent());
  }

  /** The name of the thunk that calls a function as the unit of its tests. */
  public static String unitThunk(String function) {
    return "__farkas_unit_" + hash(function);
  }

  /** The places in entries that an error under a line marker is about. */
  public List<Place> blamedFor(Place marker) {
    return List.copyOf(users.getOrDefault(marker.entry(), Set.of(marker)));
  }

  /** The name of a definition. If that does not compile, all its users are dropped at once. */
  String define(Definition definition, Place user) {
    String name = names.computeIfAbsent(definition, _ -> add(definition, user));
    users.computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(user);
    return name;
  }

  String define(Scripts.Routine routine) {
    return routines.computeIfAbsent(routine, _ -> "__farkas_routine_" + hash(routine.toString()));
  }

  private String add(Definition it, Place user) {
    String name =
        it.kind() == Kind.UNIT
            ? unitThunk(user.entry())
            : "__farkas_"
                + it.kind().name().toLowerCase(Locale.ROOT)
                + "_"
                + hash(it.head() + it.body());
    String arguments = "(" + name + ", " + quoted(Thunk.symbol(name)) + ", " + it.head() + ")";
    pending
        .append(marker(MARKER + name))
        .append(
            switch (it.kind()) {
              case THUNK, UNIT -> "FARKAS_THUNK" + arguments + " { " + it.body() + " }\n";
              case LAYOUT -> "FARKAS_LAYOUT" + arguments + "\n";
              case OUTCOME -> "struct " + name + " { " + it.body() + " };\n";
            });
    return name;
  }

  static String hash(String text) {
    return new ContentHash().add(text).toString().substring(0, HASH_DIGITS);
  }

  static String marker(String file) {
    return "# 1 \"" + file + "\"\n";
  }

  public static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }

  public static String abi(CType type) {
    return AbiTypes.spell(type).orElseThrow();
  }
}
