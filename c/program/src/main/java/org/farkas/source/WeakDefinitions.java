package org.farkas.source;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the program's files define as weak, so that other files might replace it.
 *
 * @param names IR names of functions and variables
 * @param aliases weak names of something that has another name, too, each with the IR name that all
 *     its uses have
 */
public record WeakDefinitions(Set<String> names, Map<String, String> aliases) {
  /** Nothing is. */
  public static final WeakDefinitions NONE = new WeakDefinitions(Set.of(), Map.of());

  public WeakDefinitions {
    names = Set.copyOf(names);
    aliases = Collections.unmodifiableMap(new TreeMap<>(aliases));
  }

  /** Whether something else may stand where the program's code has this name. */
  public boolean concern(String irName) {
    return names.contains(irName) || aliases.containsValue(irName);
  }

  /** The only weak name of something. If it has several, its own name stands for all of them. */
  public String weakName(String irName) {
    List<String> weak =
        aliases.keySet().stream().filter(alias -> irName.equals(aliases.get(alias))).toList();
    return weak.size() == 1 && !names.contains(irName) ? weak.getFirst() : irName;
  }
}
