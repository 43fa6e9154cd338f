package org.farkas.jvm.oracle;

import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Visibility;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Decides which calls of fakes the tests assert: those of commands, with their number, and the
 * first arguments of queries, which correct code may repeat or move.
 */
@NullMarked
public final class AssertedCalls {
  private static final Pattern COMMAND =
      Pattern.compile(
          "(save|store|persist|merge|insert|upsert|update|delete|remove|add|put|send|publish|write|submit"
              + "|create|register|notify|emit|post|enqueue|dispatch|schedule|cancel|batch[A-Z]\\w+|executeUpdate)([A-Z].*)?");

  private final boolean all;

  /** The names and descriptors of the methods whose result the class under test ignores. */
  private final Set<String> ignored = new HashSet<>();

  /** With {@code all}, every call is asserted, also those of the set-up. */
  public AssertedCalls(ClassUnit unit, boolean all) {
    this.all = all;
    for (MethodFacts method : unit.methods()) {
      for (AbstractInsnNode each : method.code().node().instructions) {
        if ((each.getOpcode() == Opcodes.POP || each.getOpcode() == Opcodes.POP2)
            && each.getPrevious() instanceof MethodInsnNode call) {
          ignored.add(call.name + call.desc);
        }
      }
    }
  }

  boolean includes(Class<?> fake, Method method) {
    return counts(fake, method)
        || (method.getParameterCount() > 0
            && !Visibility.isJdk(fake)
            && !fake.getSimpleName().matches(".*Log(ger)?"));
  }

  /** Whether a {@link View#CALLS} step lists those of a query. */
  boolean isOfQuery(Step calls, Sequence test) {
    Step fake = test.objectOf(calls);
    return !counts(
        fake.type().raw(), fake.operation().fakedMethod(View.calledMethod(calls)).orElseThrow());
  }

  private boolean counts(Class<?> fake, Method method) {
    return all
        || (!fake.getSimpleName().matches(".*Log(ger)?")
            && (method.getReturnType() == void.class
                || ignored.contains(Operation.key(method))
                || COMMAND.matcher(method.getName()).matches()));
  }

  boolean includesSetUp() {
    return all;
  }
}
