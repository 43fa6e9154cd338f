package org.farkas.source.entries;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.farkas.source.CallCounts;
import org.farkas.source.CallSequence;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.source.PreparedEntry;
import org.farkas.source.RepeatedCalls;
import org.farkas.source.SourceModel;
import org.farkas.source.VolatileReads;
import org.jspecify.annotations.NullMarked;

/** Adds the requested entry functions to a C file. */
@NullMarked
public final class AddedEntries {
  private AddedEntries() {}

  /**
   * A file's model with its functions' sequences, and with entries that give values to what they
   * read of volatile objects.
   *
   * @param text gets their definitions
   * @param nativeName what a function is called in the text
   */
  public static SourceModel addTo(
      SourceModel source,
      EntryRequest request,
      UnaryOperator<String> nativeName,
      StringBuilder text) {
    Additions additions = new Additions(text);
    CallCounts counts = request.calls();
    int reads = request.volatileReads();
    boolean repeats = counts.repeats(RepeatedCalls.areUseful(source));
    if (repeats) {
      text.append(CallSequence.HEAD).append(RepeatedCalls.declaration());
    }
    for (FunctionInfo function : source.functions()) {
      boolean unit = function.defined() && !function.fromSystemHeader();
      String name = nativeName.apply(function.name());
      if (unit && reads > 0) {
        additions.add(
            VolatileReads.definition(function, name, reads), VolatileReads.entry(function));
      }
      if (unit && repeats && counts.repeated(function.name()) > 0) {
        additions.add(
            RepeatedCalls.definition(function, name),
            new CallSequence(function.name(), RepeatedCalls.STEPS, true).info(function));
      }
      int most = unit ? counts.of(function.name()) : 1;
      for (int calls = 2; calls <= Math.min(most, CallSequence.MOST_CALLS); calls++) {
        CallSequence sequence = new CallSequence(function.name(), calls);
        FunctionInfo info = sequence.info(function);
        additions.add(sequence.definition(function, name), info);
        if (reads > 0) {
          FunctionInfo entry = VolatileReads.entry(info);
          String start = VolatileReads.start(reads);
          additions.add(sequence.definition(function, name, entry.name(), start), entry);
        }
      }
      for (int calls = 2;
          request.preconditions().contains(function.name()) && calls <= counts.most();
          calls++) {
        CallSequence sequence = new CallSequence(function.name(), calls);
        String all = CallSequence.nameOfAll(function.name(), calls);
        additions.add(
            sequence.definitionOfAll(function, name),
            sequence.info(function, all, function.type().result()));
      }
    }
    for (PreparedEntry entry : request.preparations().entries()) {
      Preparation.of(entry, source).ifPresent(each -> additions.add(each, reads));
    }
    SourceModel result =
        additions.functions.isEmpty() ? source : source.withSequences(additions.functions);
    result = repeats ? result.withVariable(RepeatedCalls.variable()) : result;
    return reads > 0 ? result.withVariable(VolatileReads.variable(reads)) : result;
  }

  /** What is added to a text. */
  private record Additions(StringBuilder text, List<FunctionInfo> functions) {
    Additions(StringBuilder text) {
      this(text, new ArrayList<>());
    }

    void add(Preparation preparation, int reads) {
      FunctionInfo info = preparation.info();
      add(Optional.of(PreparationText.definition(preparation)), info);
      if (reads > 0) {
        add(VolatileReads.definition(info, info.name(), reads), VolatileReads.entry(info));
      }
    }

    void add(Optional<String> definition, FunctionInfo info) {
      if (definition.isPresent()) {
        text.append(functions.isEmpty() ? CallSequence.HEAD : "");
        text.append(
                "\n# 1 \"%s%s\"\n".formatted(CallSequence.OWNER, EntryKind.of(info.name()).unit()))
            .append(definition.get());
        functions.add(info);
      }
    }
  }
}
