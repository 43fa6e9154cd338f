package org.farkas.source;

import java.util.List;
import java.util.Optional;
import org.farkas.base.SourceSpan;
import org.farkas.model.SourceFunction;

/**
 * A function that the file declares or defines.
 *
 * @param name what the linker knows it by
 * @param spelling what the file calls it: headers give some functions another name for the linker
 * @param type its type after parameter adjustment
 * @param parameters with their types as declared: {@code int a[12]} stays an array of 12; of a
 *     variadic function, behind its own, one for each of its {@linkplain FurtherArguments further
 *     arguments}
 * @param fileLocal whether it has internal linkage
 * @param defined whether its body stands in the file (headers included)
 * @param fromSystemHeader whether it is spelled in a system header
 * @param addressTaken whether its address is used other than for a direct call
 * @param inline whether it is declared {@code inline}: of one that is not file-local C may expect
 *     another definition elsewhere (C11 6.7.4p7)
 * @param cpp present for a C++ function; name, type and parameters are then those of its entry
 */
public record FunctionInfo(
    String name,
    String spelling,
    CType.Function type,
    List<Parameter> parameters,
    boolean fileLocal,
    boolean defined,
    boolean fromSystemHeader,
    boolean addressTaken,
    boolean inline,
    SourceSpan where,
    Optional<CppFunction> cpp)
    implements SourceFunction {
  /** A function of C. */
  public FunctionInfo(
      String name,
      String spelling,
      CType.Function type,
      List<Parameter> parameters,
      boolean fileLocal,
      boolean defined,
      boolean fromSystemHeader,
      boolean addressTaken,
      boolean inline,
      SourceSpan where) {
    this(
        name,
        spelling,
        type,
        parameters,
        fileLocal,
        defined,
        fromSystemHeader,
        addressTaken,
        inline,
        where,
        Optional.empty());
  }

  @Override
  public String signature() {
    return cpp.map(CppFunction::signature).orElse(name);
  }

  @Override
  public String qualifiedName() {
    return cpp.map(CppFunction::qualifiedName).orElse(name);
  }

  @Override
  public boolean helper() {
    return cpp.filter(CppFunction::helper).isPresent();
  }

  @Override
  public Optional<String> template() {
    return cpp.flatMap(CppFunction::instance).map(CppFunction.Instance::template);
  }

  @Override
  public Optional<String> host() {
    return cpp.flatMap(CppFunction::host);
  }

  /** False for a C++ function without an entry. */
  public boolean callable() {
    return cpp.filter(each -> each.entry().isEmpty()).isEmpty();
  }

  /** The calls that its tests make; empty for C, and if tests cannot call it. */
  public Optional<CppEntry> entry() {
    return cpp.flatMap(CppFunction::entry);
  }

  /** Whether its tests may call other methods on its C++ objects first. */
  public boolean hasEarlierCalls() {
    return entry().filter(it -> !it.earlierSteps().isEmpty()).isPresent();
  }

  /** A function that is not inline, and has one name. */
  public FunctionInfo(
      String name,
      CType.Function type,
      List<Parameter> parameters,
      boolean fileLocal,
      boolean defined,
      boolean fromSystemHeader,
      boolean addressTaken,
      SourceSpan where) {
    this(
        name,
        name,
        type,
        parameters,
        fileLocal,
        defined,
        fromSystemHeader,
        addressTaken,
        false,
        where);
  }

  /**
   * A parameter.
   *
   * @param name empty when the declaration gives none
   * @param declaredType {@code int m[n][n]} has rows whose length is known at run time only: it is
   *     one array of {@code int} here
   * @param variableRows whether it has such rows; then C wants a pointer of another type
   * @param nullable whether it is declared as an array, but the code tests it for NULL
   */
  public record Parameter(String name, CType declaredType, boolean variableRows, boolean nullable) {
    public Parameter(String name, CType declaredType, boolean variableRows) {
      this(name, declaredType, variableRows, false);
    }

    public Parameter(String name, CType declaredType) {
      this(name, declaredType, false);
    }
  }

  /** The same, whose address is used so. */
  public FunctionInfo withAddressTaken(boolean taken) {
    return new FunctionInfo(
        name,
        spelling,
        type,
        parameters,
        fileLocal,
        defined,
        fromSystemHeader,
        taken,
        inline,
        where,
        cpp);
  }

  /** The same with other declarations of its parameters. */
  public FunctionInfo withParameters(List<Parameter> others) {
    return new FunctionInfo(
        name,
        spelling,
        type,
        others,
        fileLocal,
        defined,
        fromSystemHeader,
        addressTaken,
        inline,
        where,
        cpp);
  }

  /** Whether some parameter is such that C wants a pointer of another type than its own. */
  public boolean takesVariableRows() {
    return parameters.stream().anyMatch(Parameter::variableRows);
  }

  /** Whether the IR has one parameter for each of its own, and no other: all are small scalars. */
  public boolean passedAsWritten() {
    return type.parameters().size() == parameters.size()
        && type.parameters().stream().allMatch(FunctionInfo::fitsRegister)
        && (type.result() instanceof CType.Void || fitsRegister(type.result()));
  }

  private static boolean fitsRegister(CType type) {
    return type.isScalar() && type.sizeBytes() <= Long.BYTES;
  }
}
