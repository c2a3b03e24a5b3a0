// The answers of the endpoint, as far as the page reads them. docs/reference/routes.md lists their routes.
export type State = Record<string, unknown>;
export interface Origin { domain: number; machine?: string }
export interface Unanswered extends Origin { reason: string }
export interface Access extends Origin {
    values: boolean; write: boolean; types: Record<string, number>; keys?: Record<string, string>; histories?: string[];
}

export interface Counters {
    instances: number; inboxMessages: number; inboxBytes: number; oldestMessageAgeMillis: number; handled: number;
    dead: number; rejected: number; storeBytes: number;
}
export interface System {
    state: string; allocatedBytes: number; instances: number; deadToNobody: number; panics: Panic[];
    types: { name: string; counters: Counters }[]; workers: { name: string; parked: boolean; turns: number }[];
}
export interface Field {
    name: string; kind: string; numeric: boolean; column: boolean; masked: boolean; constants?: string[];
    type?: string; nullable?: boolean; ordered?: boolean; element?: { name: string; kind: string; type?: string }[];
}
export interface Type {
    name: string; className: string; key?: string; rowBytes: number; fields: Field[];
    partitions: { number: number; counters: Counters }[];
    slowBroadcasts?: { message: string; reason: string; remedy: string }[];
}
export interface Instance { id: string; state: State }
export interface Found { count: number; instances: Instance[]; explanation?: { usedIndex: boolean; rowsRead: number } }
export interface Groups {
    total: number;
    groups: { key: unknown; count: number; sum?: unknown; mean?: unknown; min?: unknown; max?: unknown }[];
}
export interface Column {
    from: number; to: number; sweepMillis: number; bytes: Uint8Array; unanswered?: Unanswered[];
    values?: { unset: number; min?: number; p50?: number; p99?: number; max?: number };
    domains: (Origin & { offset: number; slots: number; instances: number; runs: [slot: number, length: number][] })[];
}

export interface Party { kind: string; type?: string; domain?: number }
export interface Handled {
    number: number; millis: number; type: string; message?: unknown; outcome: string; exception?: string;
    changes: { field: string; before: unknown; after: unknown }[]; undone: Handled["changes"];
    sender?: Party; sentCount?: number;
    sent?: { kind: string; type: string; to: Party; recipient?: string; message?: unknown }[];
}
export type Measure = "handled" | "dead" | "share" | "instances" | "inboxMessages" | "oldestMillis";
export interface Rates { types: ({ type: string } & Record<Measure, number[]>)[] }
export interface Edge {
    from: Party; to: Party; kind: string; message: string; messages: number; bytes: number; perSecond: number;
    estimated: boolean; oldestMillis?: number;
}
export interface Handler {
    type: string; kind: string; message: string; perSecond: number; estimated: boolean; meanNanos: number;
    p50Nanos: number; p99Nanos: number; maxNanos: number; waitedMillis: number; share: number;
}
export interface Queue {
    messages: number; setAside: number; notCounted: number;
    types: { kind: string; type?: string; messages: number; bytes: number }[];
    first: { kind: string; type?: string; recipient?: string; key?: unknown; message?: unknown; notShown?: unknown }[];
}
export interface DeadLetters {
    total: number; notCounted: number;
    groups: {
        type: string; message: string; count: number;
        samples: { time: string; recipient?: string; key?: unknown; message?: unknown }[];
    }[];
}
export interface Due {
    withinSeconds: number[];
    groups: { type?: string; kind: string; name: string; count?: number; nextMillis?: number; due?: number[] }[];
}
export interface Timers {
    total: number; timers: { name: unknown; due: string; period?: string; recipient: string; message: string }[];
}

export interface Panic {
    number: number; time: string; scope: string; type: string; id: string; message: unknown; exception: string;
    exceptionMessage?: unknown; partition: number; turn: number; worker: string;
}
export interface Evidence {
    panic: Panic; before: State; after: State; stackTrace: string[];
    causes: { exception: string; exceptionMessage?: unknown; stackTrace: string[] }[];
}
export interface Snapshots {
    underWay: boolean; failure?: string;
    progress?: { phase: string; doneBytes: number; totalBytes: number; hurried: boolean };
    snapshots: { name: string; time: string; instances: number; messages: number; bytes: number }[];
    commits?: {
        count: number; bytes: number; failures: number; waiting: number; meanPauseMillis: number;
        meanFlushMillis: number; meanWaitMillis: number; problem?: string;
        store?: { available: boolean; problem?: string };
    };
}
export interface Load { handled: number; crossed: number; epochMillis: number }
export interface Cluster {
    machine: string; leader?: string; obstacle?: string; missingVoters: string[];
    machines: { name: string; host: string; port: number; voter: boolean; state: string; drain?: string }[];
    domains: {
        number: number; owner: string; target?: string; state: string; epoch: number; problem?: string;
        failedMove?: string; instances?: number; panics?: number; load?: Load;
    }[];
    links: {
        machine: string; connected: boolean; bytesSent: number; bytesReceived: number; unconfirmedBytes: number;
        roundTripNanos: number; reconnects: number; problem: string;
    }[];
}
export interface Curve { series: string; ticks: number[]; values: (number | string)[] }
export interface Run {
    name: string; tick: number; state: string; reason: string; driver: string; drives: boolean; curves: Curve[];
    maskedCurves: number;
}
export interface Runs { write: boolean; runs: Run[] }
export interface Pages {
    connected: number;
    pages: {
        domain: number; since: string; queuedBytes: number;
        traffic?: { messagesSent: number; messagesReceived: number };
    }[];
}
