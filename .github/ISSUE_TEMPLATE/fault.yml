name: Something does not work
description: kay does not do what its documentation says
labels: [fault]
body:
  - type: textarea
    id: happened
    attributes:
      label: What happened
      description: With the whole message or stack trace. docs/troubleshooting.md explains most messages.
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What should have happened
    validations:
      required: true
  - type: textarea
    id: reproduce
    attributes:
      label: How to see it
      description: The smallest actor type and messages that show it, and the kay.* properties.
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      placeholder: kay 0.1.0, Spring Boot 4.2.1, JDK 25.0.1, Linux x86_64
    validations:
      required: true
