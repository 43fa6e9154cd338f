package org.farkas.replay.build;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.source.SourceModel;

/**
 * A built executable.
 *
 * @param stubs names of all stubs; a stub's number is its index
 * @param unsupported functions that can't be called or stubbed natively, and why
 * @param sanitized the same program with sanitizers
 */
public record NativeProgram(
    SourceModel source,
    Path executable,
    List<String> stubs,
    SortedMap<String, String> unsupported,
    SanitizedBuild sanitized) {
  public NativeProgram {
    stubs = List.copyOf(stubs);
    unsupported = Collections.unmodifiableSortedMap(new TreeMap<>(unsupported));
  }

  /** A program without a sanitized build. */
  NativeProgram(
      SourceModel source,
      Path executable,
      List<String> stubs,
      SortedMap<String, String> unsupported) {
    this(source, executable, stubs, unsupported, new SanitizedBuild(null));
  }

  NativeProgram with(SanitizedBuild build) {
    return new NativeProgram(source, executable, stubs, unsupported, build);
  }
}
