package org.farkas.library.engine;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.views.Form;
import org.farkas.library.views.ViewPart;
import org.farkas.rows.Place;
import org.farkas.rows.Show;
import org.farkas.rows.Step;
import org.jspecify.annotations.NullMarked;

/**
 * The JSON messages between Java and the native search. {@code input.c} reads one {@link Request},
 * and then {@code engine.c} reads commands. {@code output.c} prints lines, each an object with one
 * field whose name is the kind of the message. Bytes are hexadecimal strings. Types and operations
 * are indexes in the request's lists.
 */
@NullMarked
final class EngineProtocol {
  private EngineProtocol() {}

  static String text(String hexadecimal) {
    return new String(HexFormat.of().parseHex(hexadecimal), StandardCharsets.UTF_8);
  }

  /**
   * All that the search is told.
   *
   * @param words the bytes of parts of inputs
   * @param samples the bytes of whole inputs
   * @param files the bytes of longer ones, which tests read from the project
   */
  record Request(
      Settings settings,
      int slots,
      List<Integer> wantedSlots,
      int mutants,
      List<Integer> wantedMutants,
      List<Type> types,
      List<Operation> operations,
      List<String> words,
      List<String> samples,
      List<String> files,
      List<Site> tolerated,
      List<Seed> seeds,
      int earlierSeeds) {}

  /** A {@link FaultSite}, with the bytes of its path. */
  record Site(PassableFault fault, String file, int line) {
    FaultSite within(Path root) {
      return new FaultSite(fault, text(file), line).within(root);
    }
  }

  /**
   * The values of {@link LibrarySearch.Limits} and {@link LibrarySearch.Allowance}.
   *
   * @param compares whether the second copy of the library is another version
   */
  record Settings(
      long seed,
      int workers,
      boolean counted,
      long searchMillis,
      long patienceMillis,
      long polishMillis,
      long strengthenMillis,
      long deadlineMillis,
      long millisPerTest,
      long leastMillis,
      long rivalMillis,
      boolean hasFolder,
      boolean compares) {}

  /** A type of the pool of objects. */
  record Type(
      long size,
      boolean data,
      boolean text,
      boolean real,
      boolean state,
      boolean cppClass,
      boolean shown,
      boolean polymorphic,
      boolean list,
      List<Integer> bases) {}

  /**
   * What a step can call.
   *
   * @param wanted whether it needs tests that show each of its outputs
   * @param favoured whether scenarios that call it get more work
   * @param further how many of its arguments are variable ones
   */
  record Operation(
      ApiOperation.Purpose purpose,
      boolean wanted,
      boolean favoured,
      boolean setsUp,
      boolean variadic,
      int further,
      List<Parameter> parameters,
      Parameter result) {}

  /**
   * A parameter or a result.
   *
   * @param partner the index of the buffer or length that belongs to it, or -1
   * @param byValue whether it is never NULL
   * @param error whether the function sets it if it fails
   * @param elements the fixed length of a buffer; for an object, 1 if it is an array of pointers
   * @param listType the type of the arrays that it can take, or -1
   */
  record Parameter(
      ApiParameter.Role role,
      int type,
      int partner,
      int bits,
      boolean signed,
      boolean constant,
      boolean byValue,
      boolean reference,
      boolean moves,
      boolean error,
      long elements,
      ApiParameter.Domain domain,
      List<Long> choices,
      int listType,
      Member member) {}

  /** Where the value of a parameter goes in a structure. All is zero for other parameters. */
  record Member(long offsetBits, long bits, int union, int alternative) {}

  /** Calls that the search starts from. The id of each step is its index. */
  record Seed(List<Step> steps) {}

  /** What the engine is told to do. Each answer ends with the message "end". */
  enum Command {
    VIEWS,
    SEARCH,
    RUN,
    STRENGTHEN,
    REVIVE
  }

  /**
   * Replaces all views. The lists give each type and each operation the index of its view, or -1.
   */
  record Definitions(
      Command command, List<View> views, List<Integer> ofTypes, List<Integer> ofResults) {}

  record View(int type, List<Part> parts) {}

  /** A {@link ViewPart}. */
  record Part(
      ViewPart.Kind kind,
      int labelSize,
      long offset,
      long count,
      boolean key,
      int operation,
      Value form,
      List<ViewPart.Input> inputs,
      List<Part> parts) {}

  /** A {@link Form}. The offset of the other member counts from the value's own. */
  record Value(
      Form.Kind kind,
      long size,
      boolean signed,
      int view,
      boolean byValue,
      int release,
      long otherOffset,
      long otherSize) {}

  /**
   * Its answer has the messages "entry", "fault", "loss" and "learnt"; for versions, also "row".
   */
  record Search(Command command, Settings settings) {}

  /** Its answer has the messages "row" and "mutants". */
  record Strengthening(Command command, long millis, int most) {}

  /** Only these mutants are alive afterwards. */
  record Revival(Command command, List<Integer> mutants) {}

  /** Runs that are not started in time get no answer. */
  record Batch(Command command, Question question, long millis, List<Run> runs) {}

  /** Its question says what the subject is. */
  record Run(List<Step> steps, int subject) {}

  /** What is asked about each run. The answer "yes" is a message "row", and "no" is none. */
  enum Question {
    /** Do the steps run as they are? The message is "probe". */
    PROBE,
    /** Are there releases with which they leak nothing, and are they stable? */
    CONFIRM,
    /** Does the view whose index is the subject work on their watched object? */
    INSPECT,
    /** Are they confirmed, and do they kill a living mutant? */
    KILL,
    /** Do they behave the same at many addresses? */
    ADDRESSES,
    /** Do they end in the fault whose index is the subject? */
    FAULT,
    /** Do the two versions differ? If the subject is 1, the new one must fault. */
    DIFFERENCE
  }

  /**
   * The message "probe".
   *
   * @param index that of its run
   * @param slots the bytes of a set of bits
   * @param notes two bytes for each other goal, with its distance from the last slot
   */
  record Probe(
      int index,
      String slots,
      String notes,
      int failures,
      boolean endsInFailure,
      int oddities,
      long textSize,
      long textHash) {}

  /**
   * A {@link Show} with figures about its text.
   *
   * @param message that of an exception
   */
  record Observation(
      int after,
      Place place,
      Show.Kind kind,
      int number,
      String detail,
      int size,
      int values,
      long hash,
      String message) {}

  /** The message "row". */
  record Row(
      Probe probe,
      List<Step> steps,
      boolean keepsBlocks,
      boolean keepsState,
      boolean usesFolder,
      boolean usesStubs,
      boolean revisits,
      boolean failedAllocation,
      List<Integer> successes,
      List<Site> passed,
      List<Observation> shows,
      List<Integer> kills) {}

  /**
   * The message "entry", with the cheapest steps for a goal. In the message "fault", the last step
   * has undefined behaviour.
   */
  record Entry(int index, int cost, String slots, String notes, List<Step> steps) {}

  /**
   * The message "loss". {@link LibrarySearch.Loss} explains it.
   *
   * @param code the address of a fault, or zero
   * @param passed has one element if the cause is a passed fault
   */
  record Loss(
      LossCause cause,
      String detail,
      long runs,
      long code,
      List<Step> steps,
      List<Site> passed,
      List<Integer> slots,
      List<Integer> operations) {}

  /**
   * The message "learnt".
   *
   * @param pure the operations whose calls change nothing
   * @param withOnlyDefaults those of them that have returned only zero or NULL
   */
  record Learnt(
      boolean unfinished,
      List<Integer> madeTypes,
      List<Integer> builders,
      List<Integer> pure,
      List<Integer> destructors,
      List<Integer> withOnlyDefaults) {}

  /** The message "mutants". {@link LibrarySearch.Result} explains its lists. */
  record Mutants(List<Integer> killed, List<Integer> survivors) {}

  /**
   * The message "end".
   *
   * @param started how many runs of a batch were started in time
   */
  record End(String statistics, long millis, int started) {}
}
