# The cross compiler of mingw.py. That of Debian 12 lacks parts of the C++23 library.
name: quorumscope-mingw
channels:
  - conda-forge
dependencies:
  - gxx_impl_win-64=15.2.0
