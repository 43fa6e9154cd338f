// Numbers and characters from std::cin, the state of the stream, ignored output.
#include <iostream>

int calculate() {
  short left = 0;
  short right = 0;
  char operation = '?';
  if (!(std::cin >> left >> operation >> right)) {
    std::cerr << "usage: NUMBER OPERATION NUMBER" << std::endl;
    return -1;
  }
  if (operation == ' ') return -2;
  if (operation != '+') return 0;
  int sum = left + right;
  std::cout << sum << '\n';
  if (sum > 70000) return -3;
  if (sum == 1234) return 2;
  return 1;
}
