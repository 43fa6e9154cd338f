package org.farkas.ir;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;

/**
 * A function with a body, or a declaration (no blocks).
 *
 * @param name its IR name
 * @param parameters registers 0 to n-1
 * @param parameterAttributes per parameter, what the calling convention does with it
 * @param promises what its declaration says of its results
 * @param registerCount number of registers; indices are below it
 * @param blocks entry first; empty for a declaration
 */
public record Function(
    String name,
    Type result,
    List<Value.Register> parameters,
    List<ParameterAttribute> parameterAttributes,
    boolean variadic,
    boolean internal,
    boolean noReturn,
    Set<Promise> promises,
    int registerCount,
    List<Block> blocks,
    SourceSpan where) {
  public Function {
    parameters = List.copyOf(parameters);
    parameterAttributes = List.copyOf(parameterAttributes);
    blocks = List.copyOf(blocks);
    promises = Set.copyOf(promises);
  }

  /** The same function with another body. */
  public Function withBlocks(List<Block> newBlocks, int newRegisterCount) {
    return new Function(
        name,
        result,
        parameters,
        parameterAttributes,
        variadic,
        internal,
        noReturn,
        promises,
        newRegisterCount,
        newBlocks,
        where);
  }

  /** Whether another function gets as many parameters, of the same types, in the same way. */
  public boolean takesTheSameAs(Function other) {
    return parameterAttributes.equals(other.parameterAttributes)
        && parameters.stream()
            .map(Value::type)
            .toList()
            .equals(other.parameters.stream().map(Value::type).toList());
  }

  /** The register of a number; takes time in proportion to the function's size. */
  public Optional<Value.Register> register(int index) {
    Stream<Value.Register> defined =
        blocks.stream()
            .flatMap(
                block ->
                    Stream.concat(
                        block.phis().stream().map(Block.Phi::result),
                        block.instructions().stream().flatMap(each -> each.defines().stream())));
    return Stream.concat(parameters.stream(), defined)
        .filter(each -> each.index() == index)
        .findFirst();
  }

  /** The instructions of all blocks, in order. */
  public Stream<Instruction> instructions() {
    return blocks.stream().flatMap(block -> block.instructions().stream());
  }

  /** Whether it calls a function directly whose name passes a test. */
  public boolean calls(Predicate<String> name) {
    return instructions()
        .anyMatch(
            each ->
                each instanceof Instruction.Call call
                    && call.callee() instanceof Value.FunctionAddress callee
                    && name.test(callee.name()));
  }

  /** Whether an instruction or the end of a block has no meaning in the IR. */
  public boolean holdsUnsupported() {
    return instructions().anyMatch(Instruction.Unsupported.class::isInstance)
        || blocks.stream().anyMatch(block -> block.terminator() instanceof Terminator.Unsupported);
  }

  /** By register, the instruction that defines it; parameters and phis have none. */
  public Map<Integer, Instruction> definitions() {
    Map<Integer, Instruction> all = new HashMap<>();
    instructions().forEach(each -> each.defines().ifPresent(it -> all.put(it.index(), each)));
    return all;
  }

  public boolean declaration() {
    return blocks.isEmpty();
  }

  /** What compilers may take for granted of the results of a function's calls. */
  public enum Promise {
    /** None is NULL. */
    NOT_NULL,
    /** They follow from the arguments alone. */
    CONST,
    /** They follow from the arguments and from what memory holds. */
    PURE
  }

  /**
   * How a parameter is passed.
   *
   * @param kind plain, a hidden pointer to the returned object, or a pointer to a by-value copy
   * @param sizeBytes of the object for the latter two, else 0
   */
  public record ParameterAttribute(Kind kind, long sizeBytes) {
    public static final ParameterAttribute PLAIN = new ParameterAttribute(Kind.PLAIN, 0);

    public enum Kind {
      PLAIN,
      STRUCT_RETURN,
      BY_VALUE
    }
  }
}
