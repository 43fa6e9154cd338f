package org.farkas.search.scanned;

import static org.farkas.search.scanned.StraightCode.constant;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.farkas.ir.Block;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Instruction;
import org.farkas.ir.Instruction.BinaryOperator;
import org.farkas.ir.Instruction.Predicate;
import org.farkas.ir.Module;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.search.scanned.ScanFormat.Conversion;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.jspecify.annotations.NullMarked;

/**
 * Replaces the calls of {@link ScanSite}s by loads from one variable, {@link
 * InputObject.StandardInput#VALUES}. The new code has no branch, so the unit has the paths that it
 * would have with parameters. The variable's first byte says how many checked calls succeed before
 * the input ends; then come the values of each conversion, turn by turn.
 */
@NullMarked
final class ScanLowering {
  /**
   * What the logging variant has read, in words of 64 bits: for each call the site's number from 1,
   * then its values. Zero ends it. A run ends when it writes behind the log.
   */
  static final String LOG = "__farkas_scan_log";

  /** Counters: the checked calls, the words in the log, then the turns of each site. */
  private static final String COUNTERS = "__farkas_scan_counters";

  private static final int LOG_BYTES = 8 << 10;
  private static final Type.Int WORD = new Type.Int(Long.SIZE);

  private final List<ScanSite> sites;
  private final List<CType.Field> fields = new ArrayList<>();

  /** For each site, the number of its first field. */
  private final List<Integer> firstFields = new ArrayList<>();

  private final CType.Record type = new CType.Record("", false);

  ScanLowering(List<ScanSite> sites) {
    this.sites = sites;
    if (sites.stream().anyMatch(ScanSite::checked)) {
      CType count = CType.Int.OCTET;
      fields.add(new CType.Field("reads", count, 0, -1));
    }
    long bytes = fields.size();
    for (ScanSite site : sites) {
      firstFields.add(fields.size());
      for (Conversion each : site.format().assigning()) {
        CType values = new CType.Array(each.type(), (long) site.turns() * each.cells());
        bytes = Math.ceilDiv(bytes, each.type().sizeBytes()) * each.type().sizeBytes();
        fields.add(new CType.Field("value" + fields.size(), values, bytes * Byte.SIZE, -1));
        bytes += values.sizeBytes();
      }
    }
    type.complete(Math.ceilDiv(bytes, Long.BYTES) * Long.BYTES, Long.BYTES, fields);
  }

  /** Of the variable. */
  CType type() {
    return type;
  }

  /** The program with the sites replaced. Blocks and registers keep their numbers. */
  Module applied(Module module, boolean logging) {
    SequencedMap<String, Function> functions = new LinkedHashMap<>(module.functions());
    IdentityHashMap<Instruction, Integer> numbers = new IdentityHashMap<>();
    sites.forEach(site -> numbers.put(site.call(), numbers.size()));
    functions.replaceAll((_, function) -> new Code(function, logging).replacing(numbers));
    SequencedMap<String, Global> globals = new LinkedHashMap<>(module.globals());
    define(globals, InputObject.StandardInput.VALUES, (int) type.sizeBytes());
    define(globals, COUNTERS, Integer.BYTES * (2 + sites.size()));
    if (logging) {
      define(globals, LOG, LOG_BYTES);
    }
    return new Module(functions, globals, module.pointerBytes(), module.littleEndian());
  }

  private static void define(Map<String, Global> globals, String name, int bytes) {
    var zeros = new Global.Initialiser(new byte[bytes], List.of(), Optional.empty());
    globals.put(name, new Global(name, bytes, Long.BYTES, false, true, Optional.of(zeros)));
  }

  /** Writes the new instructions of one function. */
  private final class Code {
    private final Function function;
    private final boolean logging;
    private final StraightCode code;

    Code(Function function, boolean logging) {
      this.function = function;
      this.logging = logging;
      this.code = new StraightCode(function.registerCount());
    }

    Function replacing(IdentityHashMap<Instruction, Integer> numbers) {
      List<Block> blocks = new ArrayList<>();
      for (Block block : function.blocks()) {
        for (Instruction each : block.instructions()) {
          Optional.ofNullable(numbers.get(each)).ifPresentOrElse(this::read, () -> code.add(each));
        }
        blocks.add(block.withInstructions(code.take()));
      }
      return function.withBlocks(blocks, code.registers());
    }

    private void read(int number) {
      ScanSite site = sites.get(number);
      code.at(site.call().where());
      Value ended = constant(Type.BOOL, 0);
      if (site.checked()) {
        Value reads = code.load(Type.I8, values(0));
        ended = code.compare(Predicate.UGE, count(0), code.widened(reads, Type.I32));
      }
      log(code.select(ended, constant(WORD, 0), constant(WORD, number + 1)));
      Value turn =
          site.turns() == 1
              ? constant(Type.I32, 0)
              : code.binary(BinaryOperator.AND, count(2 + number), site.turns() - 1);
      List<Conversion> conversions = site.format().assigning();
      Value result = constant(Type.I32, conversions.size());
      for (int i = 0; i < conversions.size(); i++) {
        Conversion conversion = conversions.get(i);
        long first = fields.get(firstFields.get(number) + i).offsetBits() / Byte.SIZE;
        int bytes = conversion.bits() / Byte.SIZE;
        Value from = code.element(values(first), turn, bytes * conversion.cells());
        for (int cell = 0; cell < conversion.cells(); cell++) {
          Value value =
              readable(conversion, cell, code.load(typeOf(conversion), code.plus(from, cell)));
          log(value);
          if (site.returnsCharacter()) {
            result = code.widened(value, Type.I32);
          } else {
            code.store(value, code.plus(site.destinations().get(i), cell));
          }
        }
        if (conversion.kind() == ScanFormat.Kind.WORD) {
          code.store(
              constant(Type.I8, 0), code.plus(site.destinations().get(i), conversion.cells()));
        }
      }
      if (site.checked()) {
        code.add(
            new Instruction.Select(
                site.call().result().orElseThrow(),
                ended,
                constant(Type.I32, -1),
                result,
                site.call().where()));
      }
    }

    /** Maps any value to one that the conversion can give, and zero to the most natural one. */
    private Value readable(Conversion conversion, int cell, Value value) {
      return switch (conversion.kind()) {
        case REAL -> value;
        case CHARACTER -> code.binary(BinaryOperator.ADD, value, '\n');
        case VISIBLE, WORD -> checked(value, Predicate.UGT, ' ', cell == 0 ? 'a' : 0);
        case SIGNED, UNSIGNED -> {
          double end = Math.pow(conversion.radix(), conversion.width());
          yield end < Math.pow(2, conversion.bits() - 1)
              ? checked(value, Predicate.ULT, (long) end, 0)
              : value;
        }
      };
    }

    /** The value if it compares so with the bound, and else the other one. */
    private Value checked(Value value, Predicate predicate, long bound, long otherwise) {
      Value within = code.compare(predicate, value, constant(value.type(), bound));
      return code.select(within, value, constant(value.type(), otherwise));
    }

    /** Increments a counter; gives its old value. */
    private Value count(int counter) {
      Value address = new Value.GlobalAddress(COUNTERS, (long) counter * Integer.BYTES);
      Value old = code.load(Type.I32, address);
      code.store(code.binary(BinaryOperator.ADD, old, 1), address);
      return old;
    }

    private void log(Value value) {
      if (logging) {
        code.store(value, code.element(new Value.GlobalAddress(LOG, 0), count(1), Long.BYTES));
      }
    }
  }

  private static Value values(long offsetBytes) {
    return new Value.GlobalAddress(InputObject.StandardInput.VALUES, offsetBytes);
  }

  private static Type typeOf(Conversion conversion) {
    return conversion.kind() != ScanFormat.Kind.REAL
        ? new Type.Int(conversion.bits())
        : new Type.Float(conversion.bits() == Float.SIZE ? Type.Format.SINGLE : Type.Format.DOUBLE);
  }
}
