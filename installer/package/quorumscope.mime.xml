<?xml version="1.0" encoding="UTF-8"?>
<!-- Scenario files are identified only by their extension, because the format has no required header. -->
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="text/x-quorumscope-scenario">
    <comment>Quorumscope scenario</comment>
    <comment xml:lang="zh_CN">Quorumscope 场景</comment>
    <sub-class-of type="text/plain"/>
    <icon name="quorumscope"/>
    <glob pattern="*.scenario"/>
  </mime-type>
</mime-info>
