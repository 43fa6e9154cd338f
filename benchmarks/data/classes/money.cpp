// An operator as the unit, a template with two instantiations, enum class, constexpr.
namespace bank {
enum class Currency { Euro, Yen };

struct Money {
  Currency currency;
  short amount;
};

template <typename T>
constexpr T magnitude(T value) {
  return value < 0 ? -value : value;
}

bool operator<(const Money &left, const Money &right) {
  if (left.currency != right.currency) throw left.currency;
  if (magnitude<int>(left.amount) > 40000) return false;
  return magnitude<long>(left.amount) < magnitude<long>(right.amount) ? true : false;
}
}  // namespace bank
