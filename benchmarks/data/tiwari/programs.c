/* Small interactive programs. */
#include <stdio.h>

/* 1 if a player has won, 0 for a draw, -1 while the game goes on. A free square holds its digit. */
int checkwin(const char s[10])
{
    if (s[1] == s[2] && s[2] == s[3])
        return 1;
    if (s[4] == s[5] && s[5] == s[6])
        return 1;
    if (s[7] == s[8] && s[8] == s[9])
        return 1;
    if (s[1] == s[4] && s[4] == s[7])
        return 1;
    if (s[2] == s[5] && s[5] == s[8])
        return 1;
    if (s[3] == s[6] && s[6] == s[9])
        return 1;
    if (s[1] == s[5] && s[5] == s[9])
        return 1;
    if (s[3] == s[5] && s[5] == s[7])
        return 1;
    if (s[1] != '1' && s[2] != '2' && s[3] != '3' && s[4] != '4' && s[5] != '5' && s[6] != '6'
        && s[7] != '7' && s[8] != '8' && s[9] != '9')
        return 0;
    return -1;
}

/* The player's next square, from a function that has no source here. */
int read_move(void);

/* Plays noughts and crosses. Returns the winner, 0 for a draw, -1 if a player gives up. */
int ttt_main(void)
{
    char s[10] = {'0', '1', '2', '3', '4', '5', '6', '7', '8', '9'};
    int player = 1, state;
    do {
        int move = read_move();
        char mark = player == 1 ? 'X' : 'O';
        if (move == 1 && s[1] == '1')
            s[1] = mark;
        else if (move == 2 && s[2] == '2')
            s[2] = mark;
        else if (move == 3 && s[3] == '3')
            s[3] = mark;
        else if (move == 4 && s[4] == '4')
            s[4] = mark;
        else if (move == 5 && s[5] == '5')
            s[5] = mark;
        else if (move == 6 && s[6] == '6')
            s[6] = mark;
        else if (move == 7 && s[7] == '7')
            s[7] = mark;
        else if (move == 8 && s[8] == '8')
            s[8] = mark;
        else if (move == 9 && s[9] == '9')
            s[9] = mark;
        else
            return -1;
        state = checkwin(s);
        player = 3 - player;
    } while (state == -1);
    if (state == 1)
        return 3 - player;
    return 0;
}

/* 1 scalene, 2 isosceles, 3 equilateral, 4 no triangle. */
int triangle(int a, int b, int c)
{
    if (a <= 0 || b <= 0 || c <= 0)
        return 4;
    int equal = 0;
    if (a == b)
        equal += 1;
    if (a == c)
        equal += 2;
    if (b == c)
        equal += 3;
    if (equal == 0)
        return a + b <= c || b + c <= a || a + c <= b ? 4 : 1;
    if (equal > 3)
        return 3;
    if (equal == 1 && a + b > c)
        return 2;
    if (equal == 2 && a + c > b)
        return 2;
    if (equal == 3 && b + c > a)
        return 2;
    return 4;
}

/* One transaction of a cash machine. Returns the new balance, or a negative error code. */
long atm(int pin, int choice, long amount, long balance)
{
    if (pin != 1520)
        return -1;
    if (choice == 1) {
        printf("balance: %ld\n", balance);
    } else if (choice == 2) {
        if (amount <= 0 || amount % 100 != 0)
            return -2;
        if (amount > balance - 500)
            return -3;
        balance -= amount;
    } else if (choice == 3) {
        if (amount <= 0 || amount > 50000)
            return -4;
        balance += amount;
    } else if (choice != 4) {
        return -5;
    }
    return balance;
}
