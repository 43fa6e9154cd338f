package org.farkas.source;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Parses the names of entries, each only once: the machine asks at every call. */
@NullMarked
final class EntryNames {
  private static final Pattern CALLS = Pattern.compile(CallSequence.PREFIX + "(\\d{1,4})_(.+)");
  private static final Map<String, EntryKind> KNOWN = new ConcurrentHashMap<>();

  private EntryNames() {}

  static EntryKind parsed(String name) {
    return KNOWN.computeIfAbsent(name, EntryNames::parse);
  }

  private static EntryKind parse(String name) {
    if (name.startsWith(VolatileReads.PREFIX)) {
      return new EntryKind.WithReads(parse(name.substring(VolatileReads.PREFIX.length())));
    } else if (name.startsWith(AnyState.PREFIX)) {
      return new EntryKind.FromAnyState(name.substring(AnyState.PREFIX.length()));
    } else if (name.startsWith(RepeatedCalls.PREFIX)) {
      return new CallSequence(
          name.substring(RepeatedCalls.PREFIX.length()), RepeatedCalls.STEPS, true);
    } else if (name.startsWith(PreparedEntry.PREFIX)) {
      Optional<PreparedEntry> entry =
          PreparedEntry.parse(name.substring(PreparedEntry.PREFIX.length()));
      return entry.isPresent() ? entry.get() : new EntryKind.Direct(name);
    }
    Matcher calls = CALLS.matcher(name);
    return calls.matches()
        ? new CallSequence(calls.group(2), Integer.parseInt(calls.group(1)))
        : new EntryKind.Direct(name);
  }
}
