# The tools that build the browser version. qt6-main provides moc, rcc and lrelease, so its version must match the Qt
# sources in sources.txt. Each release of Qt supports only a narrow range of Emscripten versions.
# CMake comes from the system, because its current conda-forge package cannot be installed beside this Qt.
name: quorumscope-web
channels:
  - conda-forge
dependencies:
  - emscripten=3.1.58
  - make=4.4.1
  - ninja=1.13.2
  - patch=2.8
  - pkg-config=0.29.2
  - python=3.15
  - qt6-main=6.8.2
