package com.example.soak;

/** The methods of the application that kay calls. Each is a bad moment for a fault. */
enum Step {
    CONFIRM, RELEASE, HOLD, BOOKED
}
