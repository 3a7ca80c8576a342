# The Python tools of `installer/bootstrap lint`. mypy reads the type annotations of pytest.
name: quorumscope-lint
channels:
  - conda-forge
dependencies:
  - mypy=2.3.0
  - pytest=9.1.1
  - python=3.11
  - ruff=0.16.9
