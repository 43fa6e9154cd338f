package org.farkas.proof.same;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.cfg.CallGraph;
import org.farkas.exec.library.ForeignCode;
import org.farkas.exec.semantics.BitFunction;
import org.farkas.exec.semantics.Requirement;
import org.farkas.exec.semantics.UndefinedKind;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.ir.Barrier;
import org.farkas.ir.Instruction;
import org.farkas.ir.NotNull;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.proof.query.SmtText;
import org.farkas.proof.value.Unrepresented;
import org.farkas.proof.walk.Intrinsics;
import org.jspecify.annotations.NullMarked;

/** The calls whose code a walk does not enter. */
@NullMarked
record UnfollowedCalls(Run run, Steps steps) {
  /** Returns the result; any value if there is none. The name is empty for an unknown pointer. */
  Word call(State state, String name, Instruction.Call call) {
    int width =
        call.result()
            .filter(it -> !(it.type() instanceof Type.Void))
            .map(it -> run.width(it.type()))
            .orElse(1);
    boolean library = !run.version.definitions().containsKey(name);
    if (library && builtIn(state, name, call)) {
      return run.word(run.terms.constant(width, 0));
    }
    List<Term> arguments = arguments(state, call);
    Optional<Word> computed =
        library ? computed(state, name, call, arguments, width) : Optional.empty();
    if (computed.isPresent()) {
      return computed.get();
    }
    if (name.isEmpty()) {
      arguments.add(steps.number(state, call.callee()));
    }
    String typed = typed(run.task.sharedName(name), call);
    Effects.Effect effect = run.task.effects().of(name);
    if (effect.kind() == Effects.Kind.ACTS) {
      return run.word(steps.event(state, typed, arguments, width));
    }
    run.mayUseLocals(state);
    List<Term> all =
        effect.kind() == Effects.Kind.READS ? Steps.withSurroundings(state, arguments) : arguments;
    run.require(state, run.symbols.apply("defined " + typed, 1, all));
    if (effect.mayLoop()) {
      run.stop(
          state,
          run.symbols.apply("loops " + typed, 1, all),
          run.symbols.apply("endless", Long.SIZE, state.cell(State.WORLD)));
    }
    return run.word(run.symbols.apply(typed, width, all));
  }

  /** An integer and a floating value with the same bits are different arguments. */
  private static String typed(String name, Instruction.Call call) {
    return Stream.concat(call.arguments().stream(), call.result().stream())
        .map(it -> it.type() instanceof Type.Float ? "f" : "i")
        .collect(Collectors.joining("", "call " + name + " ", ""));
  }

  private List<Term> arguments(State state, Instruction.Call call) {
    List<Term> all = new ArrayList<>();
    for (Value each : call.arguments()) {
      long copied =
          all.size() < call.byValueBytes().size() ? call.byValueBytes().get(all.size()) : 0;
      all.add(
          copied == 0
              ? steps.number(state, each)
              : steps
                  .storage()
                  .load(state, steps.used(state, each), steps.storage().block(copied))
                  .bits());
    }
    return all;
  }

  /** Executes a call that has no result, if it is one with a known meaning. */
  private boolean builtIn(State state, String name, Instruction.Call call) {
    TermContext terms = run.terms;
    if (Effects.isCheck(name)) {
      run.prefer(state, terms.bool(false));
    } else if (name.equals(NotNull.PROMISED)) {
      run.require(
          state,
          terms.not(
              terms.eq(
                  steps.used(state, call.arguments().getFirst()).bits(),
                  run.symbols.data.offset(0))));
    } else if (name.matches("__assert(_fail|_func)?")) {
      run.stop(
          state,
          terms.bool(true),
          run.symbols.apply("assertion", Long.SIZE, state.cell(State.WORLD)));
    } else if (name.matches(".*setjmp|v?fork|getcontext") || name.equals(Barrier.NAME)) {
      throw new Unrepresented("a call of " + name);
    } else {
      return name.matches("llvm\\.(stack(save|restore)|lifetime|dbg)\\b.*")
          || (Effects.isCopy(call) && !ForeignCode.isVolatile(call) && copied(state, name, call));
    }
    return true;
  }

  private boolean copied(State state, String name, Instruction.Call call) {
    Term size = steps.number(state, call.arguments().get(2));
    if (!size.isConstant() || size.value() <= 0 || size.value() > Storage.MAX_BLOCK) {
      return false;
    }
    Word to = steps.used(state, call.arguments().getFirst());
    Word from = steps.used(state, call.arguments().get(1));
    Type block = steps.storage().block(size.value());
    boolean apart =
        !to.area().equals(from.area())
            && Stream.of(to, from)
                .anyMatch(
                    it -> it.in(Word.Kind.PRIVATE).or(() -> it.in(Word.Kind.CONSTANT)).isPresent());
    if (name.startsWith("llvm.memcpy") && !apart) {
      run.prefer(
          state,
          run.terms.or(
              run.terms.eq(to.bits(), from.bits()),
              steps.addresses().apart(to.bits(), size.value(), from.bits(), size.value())));
    }
    steps
        .storage()
        .store(
            state,
            to,
            block,
            name.startsWith("llvm.memset")
                ? run.symbols.joined(Stream.generate(from::bits).limit(size.value()))
                : steps.storage().load(state, from, block).bits());
    return true;
  }

  private Optional<Word> computed(
      State state, String name, Instruction.Call call, List<Term> arguments, int width) {
    TermContext terms = run.terms;
    String plain = Effects.plainName(name);
    boolean intrinsic = !plain.equals(name);
    Optional<BitFunction> bits =
        intrinsic
            ? BitFunction.named(plain)
            : Optional.of(BitFunction.ABSOLUTE)
                .filter(
                    _ ->
                        name.matches("l{0,2}abs")
                            && CallGraph.passed(call).equals(List.of(new Type.Int(width))));
    if (bits.isPresent()) {
      int arity = bits.get().arity();
      if (!intrinsic || (arguments.size() > arity && arguments.get(arity).isTrue())) {
        BigInteger excluded =
            bits.get() == BitFunction.ABSOLUTE
                ? BigInteger.ONE.shiftLeft(width - 1)
                : BigInteger.ZERO;
        Term fine = terms.not(terms.eq(arguments.getFirst(), terms.constant(width, excluded)));
        if (bits.get() == BitFunction.ABSOLUTE) {
          run.prefer(state, new Requirement(fine, UndefinedKind.SIGNED_OVERFLOW), call.where());
        } else {
          run.require(state, fine);
        }
      }
      return Optional.of(run.word(bits.get().apply(terms, arguments.subList(0, arity))));
    }
    if (intrinsic && (plain.equals("expect") || plain.equals("threadlocal"))) {
      return Optional.of(run.word(arguments.getFirst()));
    }
    boolean floats =
        !arguments.isEmpty()
            && CallGraph.passed(call).stream()
                .allMatch(it -> it instanceof Type.Float && run.width(it) == width);
    if (!run.task.effects().isTotal(name) || !(intrinsic || floats)) {
      if (intrinsic && !Effects.isCopy(call) && !plain.endsWith("trap")) {
        throw new Unrepresented("the compiler's " + name);
      }
      return Optional.empty();
    }
    Optional<Term> exact =
        floats && (width == Float.SIZE || width == Double.SIZE) && !plain.startsWith("fm")
            ? Intrinsics.exact(terms, plain, arguments.getFirst(), arguments.getLast())
            : Optional.empty();
    return Optional.of(
        exact
            .map(
                it ->
                    plain.equals("fabs")
                        ? run.word(it)
                        : steps.floating(new SmtText.Applied(plain, arguments, false), width, it))
            .orElseGet(() -> run.word(run.symbols.apply(typed(name, call), width, arguments))));
  }
}
