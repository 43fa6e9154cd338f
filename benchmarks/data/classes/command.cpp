// std::string, string_view and optional.
#include <optional>
#include <string>
#include <string_view>

static std::optional<int> channel(std::string_view text) {
  if (text.size() != 3) return std::nullopt;
  if (text.substr(0, 2) != "ch") return std::nullopt;
  return text[2] & 7;
}

int select_channel(char letter, char digit, bool terse) {
  std::string text = "c";
  text += letter;
  if (!terse) text.push_back(digit);
  std::optional<int> number = channel(text);
  if (!number) return 0;
  if (text.size() < 3) return -1;
  if (*number == 5) return 2;
  return 1;
}
