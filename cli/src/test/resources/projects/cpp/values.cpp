#include <optional>
#include <string>
#include <vector>

template <class T> T larger(T a, T b) { return a < b ? b : a; }

int at_least_five(int n) { return larger(n, 5); }

std::optional<int> command(const std::string &word)
{
    if (word == "go")
        return 21;
    return std::nullopt;
}

bool has_key(const std::vector<int> &keys)
{
    for (int key : keys)
        if (key == 4711)
            return true;
    return false;
}

static void check(int n)
{
    if (n == 77)
        throw n;
}

int guarded(int n)
{
    try {
        check(n);
    } catch (int) {
        return 1;
    }
    return 0;
}
