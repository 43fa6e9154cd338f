package org.farkas.emit.board;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.syntax.HelperText;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.testcase.InputObject;
import org.jspecify.annotations.NullMarked;

/** The device registers that the tests of a suite use, and their places in one array. */
@NullMarked
public final class DeviceMemory {
  /** The header that defines the array and {@code FARKAS_DEVICE}. */
  public static final String HEADER = "farkas_devices.h";

  /** The header that a suite includes on a board in place of the source. */
  public static final String SOURCE = "farkas_source.h";

  /** With this macro, a suite uses the array on this machine too. */
  public static final String REDIRECT = "FARKAS_REDIRECT";

  /** Registers this close share a range, which keeps the macro short. */
  private static final long MAX_GAP_BYTES = 64;

  private static final long ALIGNMENT_BYTES = 8;

  /** The end of each range, by its start. */
  private final NavigableMap<Long, Long> ranges = new TreeMap<>();

  /** Collects the registers of all tests. */
  public DeviceMemory(List<EmissionTest> tests) {
    NavigableMap<Long, Long> objects = new TreeMap<>();
    for (EmissionTest test : tests) {
      for (InputObject object : test.inputs().layout().objects()) {
        if (object.origin() instanceof InputObject.Fixed(long address)) {
          objects.merge(address, address + object.sizeBytes(), Math::max);
        }
      }
    }
    objects.forEach(
        (start, end) -> {
          Map.Entry<Long, Long> last = ranges.lastEntry();
          boolean near = last != null && start <= last.getValue() + MAX_GAP_BYTES;
          ranges.merge(near ? ranges.lastKey() : start, end, Math::max);
        });
  }

  /** The folder of the headers and the copies, next to the suite. */
  public static String folderOf(String unit) {
    return "board_" + unit;
  }

  /** The start of a conditional that includes {@link #SOURCE}, if the tests have registers. */
  public static Optional<String> inclusion(EmissionRequest request) {
    return Optional.of(
            "#if defined(%s) || defined(%s)\n#include \"%s/%s\"\n"
                .formatted(BoardRuntime.FREESTANDING, REDIRECT, folderOf(request.unit()), SOURCE))
        .filter(_ -> request.tests().stream().anyMatch(DeviceMemory::isUsedBy));
  }

  /** Whether a test has device registers among its inputs. */
  public static boolean isUsedBy(EmissionTest test) {
    return test.inputs().layout().objects().stream()
        .anyMatch(object -> object.origin() instanceof InputObject.Fixed);
  }

  /**
   * The contents of {@link #HEADER}.
   *
   * @param skipped the numbers of the tests that would still reach a real register
   */
  public String header(Collection<Integer> skipped) {
    StringBuilder places = new StringBuilder();
    long size = 0;
    for (Map.Entry<Long, Long> range : ranges.entrySet()) {
      long start = range.getKey();
      long offset = size + Math.floorMod(start - size, ALIGNMENT_BYTES);
      long length = range.getValue() - start;
      // The address just after a range belongs to it, since it may end a loop.
      places.append(
          "address - 0x%1$xul <= %2$d ? farkas_device_memory + %3$d + (address - 0x%1$xul) : \\\n     "
              .formatted(start, length, offset));
      size = offset + length + 1;
    }
    return OwnNames.resolve(
        HelperText.filled(
            BoardRuntime.read("devices.h"),
            Map.of(
                "size", Long.toString(size),
                "places", places.toString(),
                "skipped", skipping(skipped))),
        Set.of());
  }

  /**
   * Lines to append to {@link #SOURCE} for a suite with other tests than the one that was tried.
   *
   * @param tried for each test its number in that suite; 0 makes a board skip it
   * @param unique differs for each addition to one file
   */
  public static String renumbering(List<Integer> tried, int unique) {
    return
"""
#ifndef FARKAS_NOT_REDIRECTED
#define FARKAS_NOT_REDIRECTED(test) 0
#endif
static __inline__ int farkas_skips_%1$d(int tried) { return !tried || FARKAS_NOT_REDIRECTED(tried); }
#undef FARKAS_NOT_REDIRECTED
#define FARKAS_NOT_REDIRECTED(test) farkas_skips_%1$d(%2$s0)
"""
        .formatted(
            unique,
            IntStream.range(0, tried.size())
                .mapToObj(i -> "(test) == %d ? %d : ".formatted(i + 1, tried.get(i)))
                .collect(Collectors.joining()));
  }

  /** The lines that make a board skip the tests with these numbers. */
  public static String skipping(Collection<Integer> numbers) {
    return numbers.isEmpty()
        ? "\n"
        : numbers.stream()
            .map(number -> "(test) == " + number)
            .collect(
                Collectors.joining(
                    " \\\n    || ", "\n#define FARKAS_NOT_REDIRECTED(test) (", ")\n"));
  }
}
