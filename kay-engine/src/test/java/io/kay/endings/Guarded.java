package io.kay.endings;

import io.kay.annotation.ActorTrait;
import io.kay.internal.guard.DeathGuard;

@ActorTrait
@DeathGuard(field = "debts", reason = "it has debts")
interface Guarded {

    int debts();

    void debts(int value);
}
