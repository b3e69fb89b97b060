name: A wrong count
description: The optimizer ran too many or too few replicas, or gave a wrong reason.
body:
  - type: textarea
    id: decision
    attributes:
      label: The decision
      description: When was it (UTC), which count did you expect, and what did your clients see?
    validations: {required: true}
  - type: textarea
    id: recording
    attributes:
      label: The recording
      description: >-
        Run `optimizer record APP --url URL --anonymous`, or download the file in the console, and drop it here.
        It holds no credentials; docs/operate.md lists its content.
  - type: checkboxes
    id: test
    attributes:
      label: A regression test
      options:
        - label: The project may keep this recording among its tests.
