#pragma once

class Meter {
public:
    explicit Meter(int limit);
    bool raise(int amount);
    int level() const;

private:
    int limit_;
    int level_ = 0;
};
