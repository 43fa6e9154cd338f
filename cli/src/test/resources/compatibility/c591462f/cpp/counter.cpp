class Counter {
public:
    void add(int amount) { total_ += amount & 1; }

    int level() const
    {
        if (total_ > 11)
            return 2;
        return 0;
    }

private:
    int total_ = 0;
};
