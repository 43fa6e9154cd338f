package org.farkas.cli;

import org.farkas.job.options.Values;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads {@code 500ms}, {@code 60s}, {@code 2m}, {@code 1h} as milliseconds. */
final class Durations implements ITypeConverter<Long> {
  @Override
  public Long convert(String text) {
    try {
      return Values.millis(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
