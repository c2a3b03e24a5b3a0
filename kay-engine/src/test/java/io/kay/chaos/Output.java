package io.kay.chaos;

/** The ways in which a system tells the outside something. Each must wait at the gate. */
enum Output {
    // Calls that return
    SEND, BROADCAST, SPAWN, SEND_ALL, TOGETHER, SET_TIMER, CANCEL_TIMER,
    // Answers
    ANSWER, READ, ANSWER_BY_HANDLE, ANSWER_TO_REQUEST, TRY_SPAWN, FIND_OR_SPAWN, FIND,
    // Failures that are answers too
    REFUSAL, TAKEN_KEY, DEAD_INSTANCE, PANIC,
    // Answers of many
    COLLECT, ASK_NEXT, ASK_EACH,
    // What needs the open commit
    MESSAGE_TO_PAGE, ANSWER_TO_PAGE, OFFLOAD, RESUME
}
