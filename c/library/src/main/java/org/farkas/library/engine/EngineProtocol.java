package org.farkas.library.engine;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.text.LibraryTest;
import org.jspecify.annotations.NullMarked;

/**
 * The JSON messages between Java and the native search. {@code input.c} reads one {@link Request}.
 * {@code output.c} prints lines, each an object with one field whose name is the kind of the
 * message. Bytes are hexadecimal strings. Types and operations are indexes in the request's lists.
 */
@NullMarked
final class EngineProtocol {
  /** Stands for an index that does not apply. */
  static final int ABSENT = -1;

  private EngineProtocol() {}

  /** Encodes a text with one byte in each char. */
  static String hexadecimal(String text) {
    return HexFormat.of().formatHex(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  static String bytes(String hexadecimal) {
    return new String(HexFormat.of().parseHex(hexadecimal), StandardCharsets.ISO_8859_1);
  }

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
      List<Seed> seeds) {}

  /** A {@link FaultSite}, with the bytes of its path. */
  record Site(PassableFault fault, String file, int line) {}

  /**
   * The values of {@link LibrarySearch.Limits} and {@link LibrarySearch.Allowance}.
   *
   * @param searchMillis zero only replays the seeds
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
      List<Field> fields,
      List<Integer> bases) {}

  /** A member that tests check. Its offset and size are in bytes. */
  record Field(ApiParameter.Role role, long offset, long size, boolean signed) {}

  /**
   * What a step can call.
   *
   * @param wanted whether it needs tests that show each of its outputs
   * @param further how many of its arguments are variable ones
   * @param topics has a bit for each word of its name but the first
   */
  record Operation(
      ApiOperation.Purpose purpose,
      boolean wanted,
      boolean setsUp,
      boolean variadic,
      int further,
      long topics,
      List<Parameter> parameters,
      Parameter result) {}

  /**
   * A parameter or a result.
   *
   * @param partner the index of the buffer or length that belongs to it, or {@link #ABSENT}
   * @param byValue whether it is never NULL
   * @param elements the fixed length of a buffer; for an object, 1 if it is an array of pointers
   * @param listType the type of the arrays that it can take, or {@link #ABSENT}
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
      long elements,
      ApiParameter.Domain domain,
      List<Long> choices,
      int listType,
      Member member) {}

  /** Where the value of a parameter goes in a structure. All is zero for other parameters. */
  record Member(long offsetBits, long bits, int union, int alternative) {}

  /** Calls that the search starts from. The id of each step is its index. */
  record Seed(List<Step> steps) {}

  /** A call, which is made {@code times} times. */
  record Step(int operation, int id, int times, List<Argument> arguments) {}

  /** How an argument is given. */
  enum Mode {
    /** By its own value and bytes. */
    VALUE,
    NULL_VALUE,
    /** As an object that an earlier step has made. */
    MADE,
    /** As the opaque pointer whose number is the value. */
    ITEM,
    /** As the path or the descriptor of a file that holds its bytes. */
    IN_FILE,
    /** Not at all, so the search chooses it. */
    UNSET
  }

  /**
   * An argument.
   *
   * @param counted whether the value grows by one in each repetition
   * @param array whether the search has found that a pointer to one number needs an array
   * @param source where the object of a {@link Mode#MADE} argument comes from
   * @param value a number, the bits of a double, or the least number of elements of data
   * @param writable whether the library changes such a string
   * @param sample the index of the file that has its data, or {@link #ABSENT}
   */
  record Argument(
      Mode mode,
      boolean counted,
      boolean array,
      Place source,
      long value,
      String bytes,
      boolean writable,
      int sample,
      List<Edit> edits) {
    Argument(Mode mode, boolean counted, Place source, long value, String bytes) {
      this(mode, counted, false, source, value, bytes, false, ABSENT, List.of());
    }
  }

  /** It replaces some bytes of a sample. */
  record Edit(long at, long removed, String added) {}

  /** What of a step is meant. */
  enum Part {
    ARGUMENT,
    RETURNED,
    NO_PART
  }

  /**
   * An argument or the result of a step.
   *
   * @param step the id of the step
   * @param parameter the index of an {@link Part#ARGUMENT}, and otherwise zero
   */
  record Place(int step, Part part, int parameter) {
    static final Place NOWHERE = new Place(0, Part.NO_PART, 0);

    static Place argument(int step, int parameter) {
      return new Place(step, Part.ARGUMENT, parameter);
    }

    static Place result(int step) {
      return new Place(step, Part.RETURNED, 0);
    }
  }

  /**
   * What a test expects.
   *
   * @param after the index of the step that it follows
   * @param field the index of a member of the subject, or {@link #ABSENT}
   * @param element an index in the array that the subject or its member is, or {@link #ABSENT}
   * @param value a number, the bits of a double, a checksum, or the number of an exception
   * @param file the bytes of the name of a checked file
   * @param same the object that a check of the kind {@code SAME} expects
   * @param stream the stream that a check of the kind {@code PRINTS} reads
   * @param cut whether the bytes are only the start of the printed text
   */
  record Check(
      int after,
      Place subject,
      int field,
      int element,
      LibraryTest.Kind kind,
      long value,
      int size,
      String bytes,
      String file,
      Place same,
      String stream,
      boolean cut) {}

  /**
   * The message "test".
   *
   * @param order its position in the suite
   * @param key the index of the step that it is about
   * @param successes the operations that it calls without an error
   */
  record Test(
      List<Step> steps,
      int order,
      int key,
      boolean succeeds,
      boolean keepsBlocks,
      boolean keepsState,
      boolean usesFolder,
      List<Integer> successes,
      List<Site> passed,
      List<Check> checks) {}

  /** The message "fault": the last of these calls has undefined behaviour. */
  record Fault(List<Step> steps) {}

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

  /** The message "dropped": the suite can do without a test that was printed before. */
  record Dropped(int order) {}

  /** The message "summary", which is the last. {@link LibrarySearch.Result} explains its lists. */
  record Summary(
      String statistics,
      int unpolished,
      boolean unfinished,
      List<Integer> killed,
      List<Integer> survivors,
      List<Integer> madeTypes,
      List<Integer> builders,
      List<Integer> unseen) {}
}
