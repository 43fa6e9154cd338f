package org.farkas.solve.smt;

import com.microsoft.z3.BitVecNum;
import com.microsoft.z3.Expr;
import com.microsoft.z3.Model;
import java.math.BigInteger;
import org.farkas.expr.Term;
import org.jspecify.annotations.NullMarked;

/** Reads the values of terms from a model of Z3. */
@NullMarked
record Z3Model(Model model, Z3Terms library, Translation<Expr<?>> translation)
    implements BackendModel.Backend {
  @Override
  public boolean bool(Term term) {
    return model.eval(translation.formula(term), true).isTrue();
  }

  @Override
  public BigInteger bits(Term term) {
    return valueOf(translation.bits(term));
  }

  @Override
  public int cell(Term arrayVariable, BigInteger index) {
    Expr<?> array = translation.array(arrayVariable);
    return valueOf(library.apply(NativeTerms.Function.SELECT, array, library.bits(64, index)))
        .intValue();
  }

  private BigInteger valueOf(Expr<?> bits) {
    return ((BitVecNum) model.eval(bits, true)).getBigInteger();
  }
}
