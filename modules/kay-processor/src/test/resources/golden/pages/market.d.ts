// Written by kay-processor for package market. Changes are overwritten.
import type * as kay from './kay.js';

export interface Listed {
    readonly 'market.Listed': never;
}

export interface Board extends Listed {
    readonly 'market.Board': never;
}
export declare const Board: {
    readonly Goods: kay.QuestionType<Board, Board.Goods, string | null>;
    readonly Watch: kay.MessageType<Board, Board.Watch>;
    readonly Post: kay.MessageType<Board, Omit<Board.Post, 'who'>>;
};
export declare namespace Board {
    interface Goods {
        readonly stock: ReadonlyMap<string, number>;
        readonly price: string | null;
    }
    interface Watch {
        readonly watcher: kay.Id<Watcher>;
    }
    interface Line {
        readonly text: string;
        readonly about: kay.Id<Stall>;
        readonly by: kay.Id<Watcher>;
    }
    interface Post {
        readonly lines: readonly Board.Line[];
        readonly who: string;
        readonly urgent: boolean;
    }
}

export interface Watcher {
    readonly 'market.Watcher': never;
}
export declare const Watcher: kay.Trait<Watcher, Watcher.Handlers> & {
    readonly Posted: kay.MessageType<Watcher, Watcher.Posted>;
    readonly Before: kay.QuestionType<Watcher, Watcher.Before, kay.Id<Stall>>;
    readonly Queue: kay.MessageType<Watcher, Watcher.Queue>;
};
export declare namespace Watcher {
    interface Posted {
        readonly who: string;
        readonly lines: number;
    }
    interface Before {}
    interface Queue {
        readonly names: readonly string[];
        readonly stall: kay.Id<Stall>;
        readonly waiting: number;
    }
    interface Handlers {
        posted(message: Watcher.Posted): void;
        before(question: Watcher.Before): kay.Answer<kay.Id<Stall>>;
        queue(message: Watcher.Queue): void;
    }
}

export interface Sellable {
    readonly 'market.Sellable': never;
}

export interface Stall extends Sellable {
    readonly 'market.Stall': never;
}
