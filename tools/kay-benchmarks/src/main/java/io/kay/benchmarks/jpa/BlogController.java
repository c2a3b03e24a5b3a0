package io.kay.benchmarks.jpa;

import java.util.List;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
record BlogController(Blog blog) {

    record Edit(String body) {}

    @GetMapping("/articles/{id}")
    Blog.View read(@PathVariable long id) {
        return blog.read(id);
    }

    @PutMapping("/articles/{id}")
    void edit(@PathVariable long id, @RequestBody Edit edit) {
        blog.edit(id, edit.body());
    }

    @PostMapping("/articles")
    long publish(@RequestBody Blog.Draft draft) {
        return blog.publish(draft);
    }

    @GetMapping("/nothing")
    void nothing() {}

    @GetMapping("/articles")
    List<Blog.Teaser> newest() {
        return blog.newest();
    }
}
