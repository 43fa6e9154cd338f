package org.farkas.app.c;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.app.GenerateOptions;
import org.farkas.base.ProjectFiles;
import org.farkas.emit.request.PinnedValues;
import org.farkas.ir.Global;
import org.farkas.ir.Module;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the constants and initial values that the user's files give as plain numbers. Any other,
 * such as a size or a constant of the system, may rightly differ on another machine.
 */
@NullMarked
final class LiteralValues {
  private static final String NUMBERS = "[ \\t(-]*+(?:\\d\\w*+[ \\t()*+|<-]*+){1,8}+";
  private static final Pattern DEFINITION =
      Pattern.compile(
          "(?m)^[ \\t]*#[ \\t]*define[ \\t]+(\\w+)[ \\t]%1$s(?:\\r?$|/[/*])|\\b(\\w++)[ \\t]*=%1$s(?:[,;}]|\\r?$|/[/*])"
              .formatted(NUMBERS));

  private LiteralValues() {}

  static PinnedValues of(ClangEngine engine, GenerateOptions options) {
    return options.checks().pinsValues()
        ? of(engine.source(), engine.program().module(), engine.userFiles())
        : PinnedValues.NONE;
  }

  private static PinnedValues of(SourceModel source, Module module, Collection<Path> userFiles) {
    Set<String> literal =
        userFiles.stream()
            .filter(Files::isRegularFile)
            .flatMap(
                it ->
                    DEFINITION
                        .matcher(ProjectFiles.text(it, StandardCharsets.ISO_8859_1))
                        .results())
            .map(it -> it.group(it.group(1) == null ? 2 : 1))
            .collect(Collectors.toSet());
    Map<String, BigInteger> constants = new HashMap<>(source.constants().values());
    constants
        .entrySet()
        .removeIf(
            it ->
                !literal.contains(PinnedValues.simpleName(it.getKey())) || !isSmall(it.getValue()));
    Map<String, BigInteger> initial = new HashMap<>();
    for (VariableInfo each : source.variables()) {
      if (each.writable()
          && each.enclosingFunction().isEmpty()
          && literal.contains(PinnedValues.simpleName(each.name()))) {
        initialValue(each, module).ifPresent(it -> initial.put(each.irName(), it));
      }
    }
    return new PinnedValues(constants, initial);
  }

  private static Optional<BigInteger> initialValue(VariableInfo variable, Module module) {
    if (!(variable.type() instanceof CType.Int type) || !module.littleEndian()) {
      return Optional.empty();
    }
    int bits = (int) type.sizeBytes() * Byte.SIZE;
    return Optional.ofNullable(module.globals().get(variable.irName()))
        .flatMap(Global::initialiser)
        .flatMap(it -> it.number(0, (int) type.sizeBytes()))
        .map(
            it ->
                type.signed() && it.testBit(bits - 1) ? it.subtract(BigInteger.TWO.pow(bits)) : it)
        .filter(it -> it.signum() != 0 && isSmall(it));
  }

  private static boolean isSmall(BigInteger value) {
    return value.abs().bitLength() < Integer.SIZE;
  }
}
