int tax(int amount)
{
    return amount > 10 ? 2 : 0;
}
