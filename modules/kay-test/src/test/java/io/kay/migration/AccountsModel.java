package io.kay.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The values that {@link Accounts} has on the straight way, in plain Java. It knows nothing of kay's history: each
 * account remembers the newest release that it has seen, and computed fields are never stored.
 */
final class AccountsModel {

    static final class Account {
        final List<Long> prices = new ArrayList<>();
        final Map<String, Integer> visits = new TreeMap<>();
        /** In whole points. */
        long points;
        String nickname = "";
        boolean frozen;
        boolean counted;
        int newestRelease;
    }

    final TreeMap<String, Account> accounts = new TreeMap<>();
    int census;
    int voucherUses;
    /** From 1. */
    int release = 1;

    AccountsModel copy() {
        AccountsModel copy = new AccountsModel();
        copy.census = census;
        copy.voucherUses = voucherUses;
        copy.release = release;
        accounts.forEach((owner, account) -> {
            Account same = new Account();
            same.prices.addAll(account.prices);
            same.visits.putAll(account.visits);
            same.points = account.points;
            same.nickname = account.nickname;
            same.frozen = account.frozen;
            same.counted = account.counted;
            same.newestRelease = account.newestRelease;
            copy.accounts.put(owner, same);
        });
        return copy;
    }

    /** Going back loses what users have put into newer fields and types, and undoes no change in place. */
    void start(int next) {
        release = next;
        voucherUses = next < 3 ? 0 : voucherUses;
        for (Account account : accounts.values()) {
            account.nickname = next < 4 ? "" : account.nickname;
            if (next >= 4 && account.newestRelease < 4) {
                account.points += 50;
            }
            if (next >= 5 && account.newestRelease < 5) {
                account.visits.merge("home", 1, Integer::sum);
            }
            account.newestRelease = Math.max(account.newestRelease, next);
        }
    }

    void open(String owner) {
        Account account = new Account();
        account.newestRelease = release;
        accounts.put(owner, account);
        count(account);
    }

    /** Lets the online migration run, and returns whether it had something to do. */
    boolean settle() {
        int before = census;
        accounts.values().forEach(this::count);
        return census > before;
    }

    private void count(Account account) {
        if (release >= 3 && !account.counted && !account.frozen) {
            account.counted = true;
            census++;
        }
    }

    String show(String owner) {
        Account account = accounts.get(owner);
        return account.prices + " " + account.points * (release >= 5 ? 1000 : 1) + " " + account.visits
                + (release >= 2 ? " total " + account.prices.stream().reduce(0L, Long::sum) : "")
                + (release >= 4 ? " called " + account.nickname : "") + (release >= 6 ? " B" + owner : "");
    }
}
