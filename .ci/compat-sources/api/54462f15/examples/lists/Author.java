package lists;

import io.kay.annotation.*;

@ActorType
public class Author {
    @Key private String login;
    private String name = "";

    public void rename(String name) { this.name = name; }
}
