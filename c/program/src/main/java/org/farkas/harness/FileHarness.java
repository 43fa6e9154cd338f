package org.farkas.harness;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.ContentHash;
import org.farkas.base.Resources;
import org.farkas.source.AbiTypes;
import org.farkas.source.CType;
import org.farkas.source.CppEntry;
import org.farkas.source.EntryWriter;
import org.farkas.source.FunctionInfo;
import org.farkas.source.observers.ObserverText;
import org.jspecify.annotations.NullMarked;

/**
 * The harness of a C++ file. A <em>thunk</em> makes one call. A <em>builder</em> chooses the thunks
 * for one object. Each is defined once, however many entries need it. Its name is a hash of its
 * text, so an entry does not depend on the others.
 */
@NullMarked
public final class FileHarness implements EntryWriter {
  /** The function that copies the members of an object; it takes any pointer. */
  public static final String KEEP = "__farkas_keep_state";

  /** The value of a selector that stands for all that an entry cannot build. */
  public static final int BEYOND = 201;

  private static final int HASH_DIGITS = 12;

  /** Whether entries tell the set-up from the unit, and keep the private members of objects. */
  final boolean forMutants;

  /** Empty for a text without observers. */
  final Optional<ObserverText> observers;

  private final Map<Definition, String> names = new HashMap<>();
  private final Map<String, Set<Place>> users = new HashMap<>();
  private final StringBuilder pending = new StringBuilder();

  /**
   * The text around the name of a shared definition.
   *
   * @param kind a word for that name
   */
  record Definition(String kind, String start, String rest) {}

  public FileHarness(boolean forMutants, Optional<ObserverText> observers) {
    this.observers = observers;
    this.forMutants = forMutants;
  }

  @Override
  public String prelude() {
    return Resources.text(FileHarness.class, "harness.cpp")
        + observers.map(ObserverText::templates).orElse("");
  }

  @Override
  public String write(FunctionInfo function, CppEntry entry) {
    String own = new EntryFunction(function, entry, new EntryFrame(this, function)).text();
    String text = pending + own;
    pending.setLength(0);
    return text;
  }

  @Override
  public List<Place> blamedFor(Place marker) {
    return List.copyOf(users.getOrDefault(marker.entry(), Set.of(marker)));
  }

  /** The name of a definition. If that does not compile, all its users are dropped at once. */
  String define(Definition definition, Place user) {
    String name = names.computeIfAbsent(definition, this::add);
    users.computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(user);
    return name;
  }

  private String add(Definition definition) {
    String name =
        "__farkas_" + definition.kind() + "_" + hash(definition.start() + definition.rest());
    pending
        .append(marker(MARKER + name))
        .append(definition.start())
        .append(name)
        .append(definition.rest())
        .append('\n');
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
